// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.security;

import io.holdfast.cli.common.CommandGroup;
import io.holdfast.cli.common.TextTable;
import io.holdfast.protocol.v1.AccessChange;
import io.holdfast.protocol.v1.User;
import io.holdfast.protocol.v1.UserChange;
import io.holdfast.statemachine.access.Policy;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists and changes users. */
@Command(
        name = "user",
        description = "Lists, adds, changes or removes users.",
        subcommands = {
            UserCommand.Listing.class,
            UserCommand.Add.class,
            UserCommand.Change.class,
            UserCommand.Remove.class
        })
public final class UserCommand extends CommandGroup {
    @Command(name = "list", description = "Shows each user with its roles and its ways to authenticate.")
    static final class Listing extends AccessSubcommand {
        @Override
        public Integer call() {
            List<User> users = rules().getUsersList();
            TextTable table = new TextTable("USER", "ROLES", "PASSWORD", "CERTIFICATES");
            users.forEach(user -> table.row(
                    user.getName(),
                    user.getName().equals(Policy.ROOT) ? "(all rights)" : listed(user.getRolesList()),
                    user.getPasswordHash().isEmpty() ? "-" : "set",
                    listed(user.getCertificatesList())));
            return print(table, users);
        }
    }

    /** Command that gives a user a password, certificates and roles. */
    abstract static class Edit extends AccessSubcommand {
        @Parameters(paramLabel = "USER", description = "The name of the user.")
        String name = "";

        @Option(
                names = "--password",
                description = "Sets a password. Reads it from the terminal or from standard input.")
        boolean hasPassword;

        @Option(
                names = "--certificate",
                paramLabel = "NAME",
                description = "Accepts client certificates with this name: CN=, DNS=, URI= or EMAIL=, and a value.")
        private List<String> certificates = new ArrayList<>();

        @Option(names = "--role", split = ",", paramLabel = "ROLE", description = "Gives the user a role.")
        private List<String> roles = new ArrayList<>();

        final UserChange.Builder additions() {
            UserChange.Builder user = UserChange.newBuilder()
                    .setName(name)
                    .addAllAddCertificates(certificates)
                    .addAllAddRoles(roles);
            return hasPassword ? user.setPassword(newPassword()) : user;
        }
    }

    @Command(name = "add", description = "Adds a user. The user root has all rights; others have those of their roles.")
    static final class Add extends Edit {
        @Override
        public Integer call() {
            return change(AccessChange.newBuilder().setAddUser(additions()), "user " + name + " added");
        }
    }

    @Command(name = "change", description = "Changes a user. Connections with a replaced password are ended.")
    static final class Change extends Edit {
        @Option(names = "--remove-password", description = "Removes the password.")
        private boolean removesPassword;

        @Option(names = "--remove-certificate", paramLabel = "NAME", description = "Stops accepting this name.")
        private List<String> removedCertificates = new ArrayList<>();

        @Option(names = "--remove-role", split = ",", paramLabel = "ROLE", description = "Takes a role from the user.")
        private List<String> removedRoles = new ArrayList<>();

        @Override
        public Integer call() {
            if (hasPassword && removesPassword) {
                throw usage("--password and --remove-password contradict each other; use one of them");
            }
            UserChange.Builder user =
                    additions().addAllRemoveCertificates(removedCertificates).addAllRemoveRoles(removedRoles);
            if (removesPassword) {
                user.setPassword("");
            }
            return change(AccessChange.newBuilder().setChangeUser(user), "user " + name + " changed");
        }
    }

    @Command(name = "remove", description = "Removes a user with its tokens. Its sessions end.")
    static final class Remove extends AccessSubcommand {
        @Parameters(paramLabel = "USER", description = "The name of the user.")
        private String name = "";

        @Override
        public Integer call() {
            return change(AccessChange.newBuilder().setRemoveUser(name), "user " + name + " removed");
        }
    }
}
