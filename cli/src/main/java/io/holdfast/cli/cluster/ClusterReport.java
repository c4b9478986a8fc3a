// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.cluster;

import io.holdfast.cli.common.TextTable;
import io.holdfast.cli.common.UnitFormat;
import io.holdfast.protocol.v1.MemberStatus;
import io.holdfast.protocol.v1.NodeStatus;
import io.holdfast.server.config.ClusterConfig;
import io.holdfast.server.config.MemberConfig;
import io.holdfast.server.remote.ClusterConnection;
import io.holdfast.server.remote.MemberView;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * State of a cluster as its nodes report it, with warnings for the operator.
 *
 * @param config the configuration to compare the members with; empty if the user has named none
 */
record ClusterReport(List<MemberView> views, Optional<ClusterConfig> config) {
    List<MemberStatus> members() {
        return ClusterConnection.membership(views);
    }

    /** Returns the views of the voting members. */
    List<MemberView> voters() {
        return views.stream()
                .filter(view -> members().stream()
                        .anyMatch(member ->
                                !member.getLearner() && member.getNode().equals(view.name())))
                .toList();
    }

    Optional<NodeStatus> leader() {
        return statuses().filter(NodeStatus::getServing).max(Comparator.comparingLong(NodeStatus::getTerm));
    }

    /** Returns the reason why the cluster needs an operator at once; empty if there is none. */
    Optional<String> failure() {
        if (leader().isEmpty()) {
            return Optional.of(ClusterConnection.noLeader(views));
        }
        List<String> stalled = statuses()
                .filter(NodeStatus::getStalled)
                .map(NodeStatus::getNode)
                .toList();
        return stalled.isEmpty()
                ? Optional.empty()
                : Optional.of("the disk makes no progress on " + String.join(", ", stalled) + "; check its volume");
    }

    private Stream<NodeStatus> statuses() {
        return views.stream().flatMap(view -> view.status().stream());
    }

    TextTable memberTable() {
        TextTable table = new TextTable("MEMBER", "ROLE", "INCARNATION", "CLIENTS", "RAFT", "LAG", "LAST CONTACT");
        for (MemberStatus member : members()) {
            boolean leads = leader().map(NodeStatus::getNode).equals(Optional.of(member.getNode()));
            table.row(
                    member.getNode(),
                    member.getLearner() ? "learner" : leads ? "leader" : "voter",
                    member.getIncarnation(),
                    member.getClientAddress(),
                    member.getRaftAddress(),
                    member.hasLagEntries()
                            ? member.getLagEntries() + " entries, " + seconds(member.getLagMillis())
                            : "-",
                    member.hasLastContactMillis() ? seconds(member.getLastContactMillis()) + " ago" : "-");
        }
        return table;
    }

    private static String seconds(long millis) {
        return UnitFormat.seconds(TimeUnit.MILLISECONDS.toNanos(millis));
    }

    String withWarnings(String text) {
        return text
                + warnings().stream().map(warning -> "\nWarning: " + warning).collect(Collectors.joining());
    }

    List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        otherClusters().ifPresent(warnings::add);
        warnings.addAll(SecurityWarnings.of(statuses().toList(), Instant.now()));
        Set<String> low = statuses()
                .flatMap(status -> status.getLowDisksList().stream())
                .collect(Collectors.toCollection(TreeSet::new));
        if (!low.isEmpty()) {
            warnings.add("Low disk: " + String.join(", ", low)
                    + ". Commands that make the state grow are refused (disk.low) until there is more space."
                    + " A disk also counts as low while the node's log reports aborted compactions.");
        }
        if (!members().isEmpty()) {
            config.ifPresent(file -> addDifferences(file, warnings));
            if (voters().size() % 2 == 0) {
                warnings.add(voters().size() + " voters tolerate as many failures as " + (voters().size() - 1)
                        + " voters. Add or remove a member.");
            }
        }
        return warnings;
    }

    private Optional<String> otherClusters() {
        Map<String, String> nodes = statuses()
                .filter(status -> !status.getClusterId().isEmpty())
                .collect(Collectors.groupingBy(
                        NodeStatus::getClusterId,
                        TreeMap::new,
                        Collectors.mapping(NodeStatus::getNode, Collectors.joining(", "))));
        return nodes.size() < 2
                ? Optional.empty()
                : Optional.of("The nodes belong to different clusters: "
                        + nodes.entrySet().stream()
                                .map(cluster -> cluster.getValue() + " of " + cluster.getKey())
                                .collect(Collectors.joining("; "))
                        + ". Replace those that have the wrong data folder (bin/holdfast member replace).");
    }

    private void addDifferences(ClusterConfig file, List<String> warnings) {
        for (MemberStatus member : members()) {
            String actual = member.getClientAddress() + " and " + member.getRaftAddress();
            Optional<String> configured = file.member(member.getNode())
                    .map(MemberConfig::advertised)
                    .map(at -> at.client() + " and " + at.raft());
            if (configured.isEmpty()) {
                warnings.add(member.getNode() + " is a member, but is not in " + file.file() + ". Add it to the file.");
            } else if (!configured.get().equals(actual)) {
                warnings.add(member.getNode() + " has the addresses " + actual + ", but " + file.file() + " has "
                        + configured.get() + ". Correct the file, or move the node with 'member replace'.");
            }
        }
        file.members().stream()
                .map(MemberConfig::name)
                .filter(name ->
                        members().stream().noneMatch(member -> member.getNode().equals(name)))
                .forEach(name -> warnings.add(name + " is in " + file.file() + ", but is not a member. Run 'member add "
                        + name + "', or remove it from the file."));
    }
}
