// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.cluster;

import io.holdfast.protocol.v1.CertificateStatus;
import io.holdfast.protocol.v1.NodeStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Finds certificates that expire soon, and clusters that any machine can use. */
final class SecurityWarnings {
    /** Time before the expiry of a certificate from which it has a warning, unless it is valid only briefly. */
    private static final Duration NOTICE = Duration.ofDays(30);

    private SecurityWarnings() {}

    static List<String> of(List<NodeStatus> nodes, Instant now) {
        List<String> warnings = new ArrayList<>();
        for (NodeStatus node : nodes) {
            node.getCertificatesList().stream()
                    .filter(certificate -> expiresSoon(certificate, now))
                    .forEach(certificate -> warnings.add(expiry(node.getNode(), certificate, now)));
        }
        if (nodes.stream().anyMatch(SecurityWarnings::isOpen)) {
            warnings.add("Other machines can reach the cluster, and it needs no authentication. Run 'auth enable'.");
        }
        return warnings;
    }

    private static boolean expiresSoon(CertificateStatus certificate, Instant now) {
        long third = (certificate.getNotAfterMillis() - certificate.getNotBeforeMillis()) / 3;
        return certificate.getNotAfterMillis() - now.toEpochMilli() < Math.min(NOTICE.toMillis(), third);
    }

    private static String expiry(String node, CertificateStatus certificate, Instant now) {
        Instant end = Instant.ofEpochMilli(certificate.getNotAfterMillis());
        return "The certificate of the " + certificate.getPort() + " port of " + node + ", or its CA, "
                + (end.isBefore(now) ? "expired" : "expires") + " at " + end + ". Replace its files.";
    }

    private static boolean isOpen(NodeStatus node) {
        return node.getServing()
                && !node.getAuthenticationEnabled()
                && !node.getLeaderAddress().matches("(|(localhost|127\\.[\\d.]+|\\[::1]):\\d+)");
    }
}
