// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Adds the bounds that docs/sizing.md lists. */
class MemoryBudgetTest {
    private static final long MIB = 1 << 20;
    private static final long SESSION_BYTES = 10 << 10;

    private static NodeConfig.Limits limits(String budget) {
        return ConfigReader.check(Path.of("../conf/holdfast.yaml"), Map.of("HOLDFAST_MEMORY", budget), Optional.empty())
                .config()
                .limits();
    }

    private static long fixed(String type, String field) throws ReflectiveOperationException {
        var constant = Class.forName("io.holdfast." + type).getDeclaredField(field);
        constant.setAccessible(true);
        return constant.getLong(null);
    }

    private static long heap(NodeConfig.Limits limits) throws ReflectiveOperationException {
        long emptyNodeAndEntriesInFlight = 32 * MIB;
        return emptyNodeAndEntriesInFlight
                + fixed("statemachine.list.ListNodes", "MAX_CACHED_BYTES")
                + fixed("server.watch.RecentBatches", "BYTES")
                + fixed("server.watch.HistoryPages", "KEPT_BYTES")
                + limits.memory().store().heapBytes()
                + limits.memory().logCacheBytes()
                + 10 * limits.queuedBytes()
                + limits.unsentBytes()
                + limits.counts().staleReads() * MIB * 5 / 4;
    }

    private static long outside(NodeConfig.Limits limits) throws ReflectiveOperationException {
        long jvm = 160 * MIB + limits.memory().bytes() / 40;
        return jvm + limits.memory().store().nativeBytes() + fixed("server.watch.WatchLimits", "POOL_BYTES");
    }

    /** Returns the sessions that fit beside all bounds, and beside the tenth of the heap that G1 keeps free. */
    private static long sessions(NodeConfig.Limits limits) throws ReflectiveOperationException {
        return (limits.memory().bytes() / 2 * 9 / 10 - heap(limits)) / SESSION_BYTES;
    }

    @ParameterizedTest
    @ValueSource(strings = {"512MiB", "600MiB", "768MiB", "1023MiB", "1GiB", "1.5Gi", "8GiB", "64GiB", "1024GiB"})
    void allBoundsTogether_fitTheBudget(String budget) throws ReflectiveOperationException {
        NodeConfig.Limits limits = limits(budget);

        assertThat(sessions(limits)).isGreaterThanOrEqualTo(2_000);
        assertThat(outside(limits)).isLessThan(limits.memory().bytes() / 2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"512 MiB", "1 GiB", "2 GiB", "4 GiB"})
    void manual_hasTheSums(String budget) throws IOException, ReflectiveOperationException {
        NodeConfig.Limits limits = limits(budget);

        assertThat(Files.readAllLines(Path.of("../docs/sizing.md")))
                .filteredOn(line -> line.startsWith("| " + budget + " |"))
                .containsExactly("| %s | %d %% | %d MiB | %d MiB | %d,000 |"
                        .formatted(
                                budget,
                                limits.memory().store().percent(),
                                heap(limits) / MIB,
                                outside(limits) / MIB,
                                sessions(limits) / 1000));
    }

    @Test
    void smallHeapAlone_shrinksCaches_butNoLimit() {
        MemoryBudget derived = new MemoryBudget(512 * MIB, false);

        assertThat(derived.store().percent()).isEqualTo(20);
        assertThat(derived.staleReads()).isEqualTo(64);
    }

    @ParameterizedTest
    @ValueSource(strings = {"511MiB", "much", "2048GiB"})
    void wrongBudget_isRefused(String budget) {
        assertThatThrownBy(() -> limits(budget)).hasMessageContaining("HOLDFAST_MEMORY is '" + budget + "'");
    }
}
