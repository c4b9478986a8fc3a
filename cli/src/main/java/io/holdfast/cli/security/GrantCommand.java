// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.security;

import io.holdfast.cli.common.CommandGroup;
import io.holdfast.cli.common.TextTable;
import io.holdfast.protocol.v1.AccessChange;
import io.holdfast.protocol.v1.Grant;
import io.holdfast.protocol.v1.Right;
import io.holdfast.protocol.v1.Role;
import io.holdfast.statemachine.access.Policy;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists and changes the grants of roles. */
@Command(
        name = "grant",
        description = "Lists, adds or removes the rights of roles.",
        subcommands = {GrantCommand.Listing.class, GrantCommand.Add.class, GrantCommand.Remove.class})
public final class GrantCommand extends CommandGroup {
    private enum RightName {
        READ,
        WRITE,
        CREATE,
        MANAGE,
        ADMIN
    }

    @Command(name = "list", description = "Shows the grants of all roles.")
    static final class Listing extends AccessSubcommand {
        @Override
        public Integer call() {
            List<Role> roles = rules().getRolesList();
            TextTable table = new TextTable("ROLE", "RIGHT", "OBJECTS");
            roles.forEach(role -> role.getGrantsList()
                    .forEach(grant -> table.row(role.getName(), Policy.text(grant.getRight()), objects(grant))));
            return print(table, roles);
        }

        private static String objects(Grant grant) {
            return grant.getName().isEmpty() ? "all" : (grant.getPrefix() ? "prefix " : "name ") + grant.getName();
        }
    }

    /** Command that names grants of one role. */
    abstract static class Edit extends AccessSubcommand {
        @Parameters(index = "0", paramLabel = "ROLE", description = "The name of the role.")
        String role = "";

        @Parameters(
                index = "1",
                arity = "1",
                split = ",",
                paramLabel = "RIGHT",
                description =
                        "read (queries), write (commands and waits), create, manage (delete, force release) or admin.")
        private List<RightName> rights = new ArrayList<>();

        @Option(names = "--name", paramLabel = "NAME", description = "The name of one object.")
        private @Nullable String name;

        @Option(names = "--prefix", paramLabel = "PREFIX", description = "The beginning of names; '' for all objects.")
        private @Nullable String prefix;

        final Role.Builder grants() {
            boolean isAdmin = rights.contains(RightName.ADMIN);
            if (isAdmin ? name != null || prefix != null : (name == null) == (prefix == null)) {
                throw usage(
                        isAdmin
                                ? "admin applies to the whole cluster; remove --name and --prefix"
                                : "use either --name or --prefix");
            }
            Role.Builder grants = Role.newBuilder().setName(role);
            rights.forEach(right -> grants.addGrants(Grant.newBuilder()
                    .setRight(Right.valueOf("RIGHT_" + right))
                    .setName(name != null ? name : Objects.requireNonNullElse(prefix, ""))
                    .setPrefix(name == null)));
            return grants;
        }
    }

    @Command(name = "add", description = "Gives a role rights to one object, or to all objects with a prefix.")
    static final class Add extends Edit {
        @Override
        public Integer call() {
            return change(AccessChange.newBuilder().setGrant(grants()), "granted to " + role);
        }
    }

    @Command(name = "remove", description = "Takes rights from a role. Waits that lose their right are refused.")
    static final class Remove extends Edit {
        @Override
        public Integer call() {
            return change(AccessChange.newBuilder().setRevoke(grants()), "revoked from " + role);
        }
    }
}
