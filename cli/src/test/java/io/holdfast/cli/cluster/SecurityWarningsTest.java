// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.v1.CertificateStatus;
import io.holdfast.protocol.v1.NodeStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SecurityWarningsTest {
    private static final Instant NOW = Instant.parse("2026-06-01T00:00:00Z");

    @ParameterizedTest
    @CsvSource({"300, 31, ''", "300, 29, expires at 2026-06-30", "300, -1, expired at", "2, 5, ''", "5, 2, expires at"})
    void certificate_hasAWarning_inItsLastMonthOrThird(int daysOld, int daysLeft, String warning) {
        NodeStatus node = NodeStatus.newBuilder()
                .addCertificates(CertificateStatus.newBuilder()
                        .setNotBeforeMillis(NOW.minus(Duration.ofDays(daysOld)).toEpochMilli())
                        .setNotAfterMillis(NOW.plus(Duration.ofDays(daysLeft)).toEpochMilli()))
                .build();

        assertThat(SecurityWarnings.of(List.of(node), NOW))
                .hasSize(warning.isEmpty() ? 0 : 1)
                .allMatch(text -> text.contains(warning));
    }

    @ParameterizedTest
    @CsvSource({"10.0.0.1:4501, false, 1", "10.0.0.1:4501, true, 0", "127.0.0.1:4501, false, 0"})
    void reachableCluster_needsAuthentication(String address, boolean isEnabled, int warnings) {
        NodeStatus leader = NodeStatus.newBuilder()
                .setServing(true)
                .setLeaderAddress(address)
                .setAuthenticationEnabled(isEnabled)
                .build();

        assertThat(SecurityWarnings.of(List.of(leader), NOW)).hasSize(warnings);
    }
}
