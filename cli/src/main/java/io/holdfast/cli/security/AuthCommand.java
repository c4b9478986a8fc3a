// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.security;

import io.holdfast.cli.common.CommandGroup;
import io.holdfast.protocol.v1.AccessChange;
import io.holdfast.protocol.v1.NodeStatus;
import io.holdfast.protocol.v1.StatusRequest;
import io.holdfast.protocol.v1.UserChange;
import io.holdfast.server.access.RecoveryToken;
import io.holdfast.server.config.ClusterConfig;
import io.holdfast.server.config.MemberConfig;
import io.holdfast.server.remote.ClusterConnection;
import io.holdfast.server.remote.CommandFailedException;
import io.holdfast.server.remote.MemberView;
import io.holdfast.statemachine.access.Policy;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;

/** Enables and disables authentication. */
@Command(
        name = "auth",
        description = "Enables or disables authentication, or sets a lost password of root.",
        subcommands = {
            AuthCommand.Show.class,
            AuthCommand.Enable.class,
            AuthCommand.Disable.class,
            AuthCommand.Recover.class
        })
public final class AuthCommand extends CommandGroup {
    @Command(name = "status", description = "Shows whether the cluster needs authentication.")
    static final class Show extends AccessSubcommand {
        @Override
        public Integer call() {
            boolean isEnabled = callLeader(PATIENCE, admin -> admin.status(StatusRequest.getDefaultInstance()))
                    .getAuthenticationEnabled();
            return print("authentication is " + (isEnabled ? "enabled" : "disabled"), Map.of("enabled", isEnabled));
        }
    }

    @Command(
            name = "enable",
            description = "Refuses everything that no grant allows. Needs the user root. Sessions without a user end.")
    static final class Enable extends AccessSubcommand {
        @Override
        public Integer call() {
            return change(AccessChange.newBuilder().setEnable(true), "authentication is enabled");
        }
    }

    @Command(name = "disable", description = "Allows everything to everybody. Users, roles and tokens are kept.")
    static final class Disable extends AccessSubcommand {
        @Override
        public Integer call() {
            return change(AccessChange.newBuilder().setEnable(false), "authentication is disabled");
        }
    }

    @Command(
            name = "recover",
            description = {
                "Sets the password of root without the old one. Reads it from the terminal or from standard input.",
                "Run it on the machine of the leader, as a user that may write its data folder."
            })
    static final class Recover extends AccessSubcommand {
        @Override
        public Integer call() throws IOException {
            ClusterConfig config = config().orElseThrow(() -> usage("the data folders are needed; use --config"));
            UserChange.Builder root =
                    UserChange.newBuilder().setName(Policy.ROOT).setPassword(newPassword());
            try (RecoveryToken token = new RecoveryToken();
                    ClusterConnection cluster = connect(login -> login.with(token.authorization()))) {
                for (MemberConfig member : config.members()) {
                    if (Files.isDirectory(member.data())) {
                        token.install(member.data());
                    }
                }
                requireLocalLeader(cluster.views());
                return print(
                        "root has the new password",
                        cluster.changeAccess(AccessChange.newBuilder().setChangeUser(root), CHANGE_PATIENCE));
            }
        }

        private static void requireLocalLeader(List<MemberView> views) {
            Optional<String> leader = views.stream()
                    .flatMap(view -> view.status().stream())
                    .map(NodeStatus::getLeader)
                    .filter(name -> !name.isEmpty())
                    .findFirst();
            if (leader.isPresent() && views.stream().noneMatch(MemberView::serves)) {
                throw new CommandFailedException(leader.get() + " leads; run this command on its machine");
            }
        }
    }
}
