// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.security;

import io.holdfast.cli.common.CommandGroup;
import io.holdfast.cli.common.TextTable;
import io.holdfast.protocol.v1.AccessChange;
import io.holdfast.protocol.v1.AccessRules;
import io.holdfast.protocol.v1.Role;
import io.holdfast.protocol.v1.User;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Lists and changes roles. */
@Command(
        name = "role",
        description = "Lists, adds or removes roles. A role is a set of grants.",
        subcommands = {RoleCommand.Listing.class, RoleCommand.Add.class, RoleCommand.Remove.class})
public final class RoleCommand extends CommandGroup {
    @Command(name = "list", description = "Shows each role with its users and the number of its grants.")
    static final class Listing extends AccessSubcommand {
        @Override
        public Integer call() {
            AccessRules rules = rules();
            TextTable table = new TextTable("ROLE", "GRANTS", "USERS");
            for (Role role : rules.getRolesList()) {
                List<String> users = rules.getUsersList().stream()
                        .filter(user -> user.getRolesList().contains(role.getName()))
                        .map(User::getName)
                        .toList();
                table.row(role.getName(), role.getGrantsCount(), listed(users));
            }
            return print(table, rules.getRolesList());
        }
    }

    @Command(name = "add", description = "Adds a role without grants.")
    static final class Add extends AccessSubcommand {
        @Parameters(paramLabel = "ROLE", description = "The name of the role.")
        private String name = "";

        @Override
        public Integer call() {
            return change(AccessChange.newBuilder().setAddRole(name), "role " + name + " added");
        }
    }

    @Command(name = "remove", description = "Removes a role, and takes it from its users.")
    static final class Remove extends AccessSubcommand {
        @Parameters(paramLabel = "ROLE", description = "The name of the role.")
        private String name = "";

        @Override
        public Integer call() {
            return change(AccessChange.newBuilder().setRemoveRole(name), "role " + name + " removed");
        }
    }
}
