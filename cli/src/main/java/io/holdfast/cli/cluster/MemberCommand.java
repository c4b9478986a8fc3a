// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.cluster;

import io.holdfast.cli.common.ClusterSubcommand;
import io.holdfast.cli.common.CommandGroup;
import io.holdfast.protocol.v1.AddMemberRequest;
import io.holdfast.protocol.v1.MemberChanged;
import io.holdfast.protocol.v1.MemberReplaced;
import io.holdfast.protocol.v1.RemoveMemberRequest;
import io.holdfast.protocol.v1.ReplaceMemberRequest;
import io.holdfast.server.config.Endpoint;
import io.holdfast.server.remote.ClusterConnection;
import io.holdfast.server.remote.CommandFailedException;
import io.holdfast.server.remote.MemberConnection;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Lists and changes the members. */
@Command(
        name = "member",
        description = "Lists, adds, removes and replaces members. Each change may be repeated after a failure.",
        subcommands = {
            MemberCommand.Listing.class,
            MemberCommand.Add.class,
            MemberCommand.Remove.class,
            MemberCommand.Replace.class
        })
public final class MemberCommand extends CommandGroup {
    /** Time for a change. A new member receives the whole state first. */
    private static final Duration CHANGE_PATIENCE = Duration.ofHours(1);

    private static String members(MemberChanged change) {
        return "; the members are " + String.join(", ", change.getMembersList());
    }

    /** Command that makes a node a member. */
    abstract static class Admission extends ClusterSubcommand {
        /** Waits for the new member, which notices the change after the leader. The next command may need it. */
        final void awaitReady(String node) {
            try (ClusterConnection cluster = connect()) {
                if (!cluster.awaitReady(node, PATIENCE)) {
                    warn(node + " is a member, but is not ready yet. 'holdfast status' shows the reason.");
                }
            }
        }
    }

    @Command(
            name = "list",
            description = "Shows the members of the Raft group, and how far each lags behind the leader.")
    static final class Listing extends ClusterSubcommand {
        @Override
        public Integer call() {
            try (ClusterConnection cluster = connect()) {
                ClusterReport report = new ClusterReport(cluster.views(), config());
                if (report.members().isEmpty()) {
                    throw new CommandFailedException(ClusterConnection.noLeader(report.views()));
                }
                return print(
                        report.withWarnings(report.memberTable().toString()),
                        Map.of("members", report.members(), "warnings", report.warnings()));
            }
        }
    }

    @Command(
            name = "add",
            description = {
                "Adds a node. It catches up as a learner, and then becomes a voter.",
                "First start the node with an empty data folder, and with a configuration that lists it and the members."
            })
    static final class Add extends Admission {
        @Parameters(index = "0", paramLabel = "NODE", description = "The name of the node.")
        private String node = "";

        @Parameters(
                index = "1",
                paramLabel = "ADDRESS",
                arity = "0..1",
                description = "Its client address. Default: the address in the configuration.")
        private String address = "";

        @Override
        public Integer call() {
            Endpoint at = address.isEmpty()
                    ? config().orElseThrow(() -> usage("name the client address of " + node + " too, or use --config"))
                            .requireMember(node)
                            .advertised()
                            .client()
                    : endpoint(address);
            AddMemberRequest request = AddMemberRequest.newBuilder()
                    .setNode(node)
                    .setAddress(at.toString())
                    .build();
            MemberChanged change = callLeader(CHANGE_PATIENCE, admin -> admin.addMember(request));
            if (change.getChanged()) {
                awaitReady(node);
            }
            return print(
                    node + (change.getChanged() ? " was added" : " is a member already") + members(change), change);
        }
    }

    @Command(
            name = "remove",
            description = {
                "Removes a member, unless the cluster would lose its quorum.",
                "A leader first transfers leadership. The removed node stops itself."
            })
    static final class Remove extends ClusterSubcommand {
        @Parameters(paramLabel = "NODE", description = "The member to remove.")
        private String node = "";

        @Override
        public Integer call() {
            try (ClusterConnection cluster = connect()) {
                MemberConnection leader = cluster.leader(PATIENCE);
                if (leader.name().equals(node)) {
                    LeaderCommand.transfer(leader, "");
                    leader = cluster.leader(PATIENCE);
                }
                RemoveMemberRequest request =
                        RemoveMemberRequest.newBuilder().setNode(node).build();
                MemberChanged change = leader.call(CHANGE_PATIENCE, admin -> admin.removeMember(request));
                return print(
                        node + (change.getChanged() ? " was removed" : " is not a member") + members(change), change);
            }
        }
    }

    @Command(
            name = "replace",
            description = {
                "Replaces a member that has lost its data.",
                "First start a node with the same name and an empty data folder. A majority of the members must run."
            })
    static final class Replace extends Admission {
        @Parameters(index = "0", paramLabel = "NODE", description = "The member to replace.")
        private String node = "";

        @Parameters(
                index = "1",
                paramLabel = "ADDRESS",
                arity = "0..1",
                description =
                        "The client address of the new node. Default: the address in the configuration, or that of the member.")
        private String address = "";

        @Override
        public Integer call() {
            Optional<Endpoint> at = address.isEmpty()
                    ? config().flatMap(file -> file.member(node))
                            .map(member -> member.advertised().client())
                    : Optional.of(endpoint(address));
            ReplaceMemberRequest request = ReplaceMemberRequest.newBuilder()
                    .setNode(node)
                    .setAddress(at.map(Endpoint::toString).orElse(""))
                    .build();
            MemberReplaced replaced = callLeader(CHANGE_PATIENCE, admin -> admin.replaceMember(request));
            if (!replaced.getRemovedPeer().isEmpty()) {
                awaitReady(node);
            }
            return print(
                    replaced.getRemovedPeer().isEmpty()
                            ? node + " is a member with its present data folder (" + replaced.getAddedPeer()
                                    + "); nothing was changed"
                            : node + " was replaced: " + replaced.getRemovedPeer() + " was removed, "
                                    + replaced.getAddedPeer() + " was added",
                    replaced);
        }
    }
}
