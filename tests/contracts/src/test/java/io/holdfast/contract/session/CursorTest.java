// SPDX-License-Identifier: Apache-2.0
package io.holdfast.contract.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.Codecs;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.codec.Codec;
import io.holdfast.client.dict.SharedDict;
import io.holdfast.contract.OtherThread;
import io.holdfast.testing.HoldfastExtension;
import io.holdfast.testing.HoldfastTestCluster;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests that reads of several pages return the state at one instant, while the data and the leader change. */
@Tag("slow")
class CursorTest {
    /** Number of entries: two pages, but one command. */
    private static final int ENTRIES = 1_100;

    @RegisterExtension
    static final HoldfastExtension holdfast = HoldfastExtension.of(
            HoldfastTestCluster.builder().nodes(3).ttl(Duration.ofMinutes(1)).grace(Duration.ofSeconds(20)));

    private final HoldfastClient client = holdfast.connect();
    private final SharedDict<Integer, Long> dict = client.dict("numbers", Integer.class, Long.class);

    /** Writes that number to all entries with one command. */
    private void write(long number) {
        dict.putAll(IntStream.range(0, ENTRIES).boxed().collect(Collectors.toMap(key -> key, key -> number)));
    }

    @Test
    void read_ofManyPages_isOfOneInstant() throws Exception {
        write(0);
        AtomicBoolean enough = new AtomicBoolean();
        try (OtherThread<Void> writer = OtherThread.runs(() -> {
            for (long number = 1; !enough.get(); number++) {
                write(number);
            }
        })) {
            long last = 0;
            for (int i = 0; i < 20; i++) {
                List<Long> numbers = List.copyOf(dict.copy().values());
                assertThat(numbers).hasSize(ENTRIES).containsOnly(numbers.get(0));
                assertThat(numbers.get(0)).isGreaterThanOrEqualTo(last);
                last = numbers.get(0);
            }
            assertThat(last).as("it was written meanwhile").isPositive();
            enough.set(true);
            writer.result();
        }
    }

    @Test
    void read_inWhichTheLeaderChanges_beginsAnew() {
        write(1);
        AtomicInteger decoded = new AtomicInteger();
        Codec<Long> disturbing = Codecs.mapping(Codecs.of(Long.class), number -> number, number -> {
            if (decoded.incrementAndGet() == 1) {
                changeLeader();
                write(2);
            }
            return number;
        });
        Collection<Long> numbers = client.dict("numbers", Codecs.of(Integer.class), disturbing)
                .copy()
                .values();
        assertThat(decoded).as("the first page was read twice").hasValueGreaterThan(ENTRIES);
        assertThat(numbers).hasSize(ENTRIES).containsOnly(2L);
    }

    @Test
    void read_seesWhatItsOwnSessionWroteBefore() {
        for (long number = 1; number < 10; number++) {
            write(number);
            List<Long> numbers = List.copyOf(dict.copy().values());
            assertThat(numbers).containsOnly(number);
        }
    }

    private static void changeLeader() {
        HoldfastTestCluster cluster = holdfast.cluster();
        int leader = cluster.leader();
        cluster.stopNode(leader);
        assertThat(cluster.leader()).isNotEqualTo(leader);
        cluster.restartNode(leader);
    }
}
