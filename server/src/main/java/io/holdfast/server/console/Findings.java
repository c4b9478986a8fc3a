// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.console;

import io.holdfast.protocol.v1.CertificateStatus;
import io.holdfast.protocol.v1.DeadlockLink;
import io.holdfast.protocol.v1.Finding;
import io.holdfast.protocol.v1.MemberStatus;
import io.holdfast.protocol.v1.NodeState;
import io.holdfast.protocol.v1.NodeStatus;
import io.holdfast.protocol.v1.PrefixQuota;
import io.holdfast.protocol.v1.PrefixUsage;
import io.holdfast.server.discovery.PeerDiscovery;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** Decides what is wrong with a cluster. The thresholds are those of the alerts for Prometheus. */
final class Findings {
    private static final long LAG_MILLIS = 5_000;
    private static final Duration CERTIFICATE_WARNING = Duration.ofDays(14);
    private static final double QUOTA_WARNING = 0.9;

    private final List<Finding> found = new ArrayList<>();

    private Findings() {}

    /** Returns the problems of the nodes, the critical ones first. */
    static List<Finding> ofNodes(List<NodeStatus> nodes, Instant now) {
        Findings findings = new Findings();
        // A ready node has recent contact with a leader and its majority. A node that serves may have lost them.
        if (nodes.stream().noneMatch(node -> node.getNotReady().isEmpty())) {
            findings.add(
                    Finding.Type.NO_LEADER,
                    true,
                    "",
                    "No node reports a leader with a majority, so requests wait. Start or reconnect a majority of the members.");
        }
        for (NodeStatus node : nodes) {
            findings.readiness(node);
            node.getCertificatesList().forEach(each -> findings.certificate(node.getNode(), each, now));
        }
        nodes.stream()
                .filter(NodeStatus::getServing)
                .max(Comparator.comparingLong(NodeStatus::getTerm))
                .ifPresent(leader -> leader.getMembershipList().forEach(findings::progress));
        for (String node : nodes.stream()
                .flatMap(each -> each.getLowDisksList().stream())
                .distinct()
                .toList()) {
            findings.add(
                    Finding.Type.DISK_LOW,
                    true,
                    node,
                    "The disk of " + node + " is low, so the cluster refuses new data. Free space, or delete objects.");
        }
        return findings.sorted();
    }

    /** Returns deadlocks and quotas that are nearly used, the critical ones first. */
    static List<Finding> ofObjects(List<DeadlockLink> deadlocked, List<PrefixUsage> prefixes) {
        Findings findings = new Findings();
        if (!deadlocked.isEmpty()) {
            String locks = deadlocked.stream()
                    .map(link -> link.getName().isEmpty() ? "~" + link.getObject() : link.getName())
                    .distinct()
                    .limit(3)
                    .collect(Collectors.joining("', '", "'", "'"));
            findings.add(
                    Finding.Type.DEADLOCK,
                    true,
                    "",
                    "A deadlock involves " + locks + ". Release one of its locks, or end the session of a holder.");
        }
        for (PrefixUsage usage : prefixes) {
            PrefixQuota quota = usage.getQuota();
            double used = Math.max(
                    quota.hasBytes() ? share(usage.getBytes(), quota.getBytes()) : 0,
                    quota.hasObjects() ? share(usage.getObjects(), quota.getObjects()) : 0);
            if (used > QUOTA_WARNING) {
                findings.add(
                        Finding.Type.QUOTA_NEARLY_USED,
                        used >= 1,
                        usage.getPrefix(),
                        "The prefix '" + usage.getPrefix() + "' uses " + (long) (100 * used)
                                + " % of its quota. Delete data, or raise the quota.");
            }
        }
        return findings.sorted();
    }

    private static double share(long used, long limit) {
        return (double) used / Math.max(1, limit);
    }

    private void readiness(NodeStatus node) {
        String name = node.getNode();
        String reason = node.getNotReady();
        if (reason.isEmpty() || reason.equals(PeerDiscovery.STATUS_REFUSED)) {
            return;
        }
        if (node.getStalled()) {
            add(Finding.Type.NODE_STALLED, false, name, name + " is stuck: " + reason + ". Check its disk.");
        } else if (node.getState() == NodeState.NODE_STATE_UNSPECIFIED) {
            add(Finding.Type.NODE_DOWN, false, name, name + " does not respond. Check its process and its network.");
        } else {
            add(Finding.Type.NODE_NOT_READY, false, name, name + " is not ready: " + reason + ".");
        }
    }

    private void progress(MemberStatus member) {
        String name = member.getNode();
        boolean isDown = found.stream()
                .anyMatch(each -> each.getType() == Finding.Type.NODE_DOWN
                        && each.getSubject().equals(name));
        if (member.getLagMillis() > LAG_MILLIS && !isDown) {
            add(
                    Finding.Type.NODE_LAGGING,
                    false,
                    name,
                    name + " is " + member.getLagMillis() / 1_000
                            + " s behind the leader. Check its disk and its network.");
        }
    }

    private void certificate(String node, CertificateStatus certificate, Instant now) {
        Instant end = Instant.ofEpochMilli(certificate.getNotAfterMillis());
        if (end.isBefore(now.plus(CERTIFICATE_WARNING))) {
            add(
                    Finding.Type.CERTIFICATE_EXPIRING,
                    end.isBefore(now),
                    node,
                    "The certificate of the " + certificate.getPort() + " port of " + node
                            + (end.isBefore(now) ? " expired at " : " expires at ") + end + ". Renew it.");
        }
    }

    private void add(Finding.Type type, boolean isCritical, String subject, String detail) {
        found.add(Finding.newBuilder()
                .setType(type)
                .setCritical(isCritical)
                .setSubject(subject)
                .setDetail(detail)
                .build());
    }

    private List<Finding> sorted() {
        return found.stream()
                .sorted(Comparator.comparing(Finding::getCritical).reversed())
                .toList();
    }
}
