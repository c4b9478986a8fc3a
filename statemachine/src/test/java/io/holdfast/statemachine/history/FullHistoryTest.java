// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.history;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.Script;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.world.SeededRandom;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The events that a full history drops. */
class FullHistoryTest {
    private static final Value LARGE = Value.newBuilder()
            .setBinary(ByteString.copyFrom(new byte[1_000_000]))
            .build();

    private final Script script = new Script();

    /** Writes a megabyte, and returns the revision. */
    private long write(String session, String name) {
        script.answer(session + " open " + name + " namespace");
        Command.Builder set = Command.newBuilder();
        set.getNamespaceBuilder()
                .setObject(script.object(name).value())
                .getSetBuilder()
                .setName("k")
                .setValue(LARGE);
        long revision = script.call(script.session(session), set).getDone().getRevision();
        assertThat(script.kernel().history().bytes()).isLessThanOrEqualTo(Limits.HISTORY_BYTES);
        return revision;
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void busyTenant_losesOnlyItsOwnEvents(boolean hasUsers) {
        script.open("a", hasUsers ? 1_001 : 0);
        script.open("b", hasUsers ? 1_002 : 0);
        script.answer("a open a/D dict");
        Watcher quiet = Watcher.of(script, "a/*");
        Watcher busy = Watcher.of(script, "b/N");
        Watcher all = Watcher.of(script, "*");

        for (int i = 0; i < 75; i++) {
            write("b", "b/N");
            if (i == 2 || i == 4 || i == 72) {
                script.answer("a dict.put a/D 1 " + i);
                script.restart();
            }
        }

        assertThat(script.kernel().history().refusal(Watcher.feed("a/*"), quiet.position()))
                .isNull();
        assertThat(script.kernel().history().refusal(Watcher.feed("*"), all.position()))
                .isNotNull();
        assertThat(quiet.next()).isEqualTo("a/D put 1=2; a/D put 1=4; a/D put 1=72");
        assertThat(List.of(busy.next(), all.next())).containsOnly("COMPACTED");
        assertThatNothingStays();
    }

    @Test
    void userWithManyFeeds_countsAsOne() {
        script.open("a", 1_001);
        script.open("b", 1_002);
        Watcher larger = Watcher.of(script, "a/N");
        IntStream.range(0, 3).forEach(i -> write("a", "a/N"));

        for (int i = 0; i < 70; i++) {
            Watcher.of(script, "b/" + i);
            write("b", "b/" + i);
        }

        assertThat(larger.read(Long.MAX_VALUE).batches()).hasSize(4);
    }

    @Test
    void randomWriters_acrossAnUpgrade_leaveEachFeedCompleteAfterItsOldestRevision() {
        SeededRandom random = new SeededRandom(1);
        script.version(ClusterVersions.FAIR_HISTORY - 1);
        List<String> feeds = List.of("*", "x*", "x", "xy*", "z");
        feeds.forEach(feed -> Watcher.of(script, feed));
        IntStream.range(0, 3).forEach(user -> script.open("u" + user, 1_000L * user));
        NavigableMap<Long, String> written = new TreeMap<>();
        for (int i = 0; i < 130; i++) {
            script.version(i < 30 ? ClusterVersions.FAIR_HISTORY - 1 : ClusterVersions.FAIR_HISTORY);
            String name = random.pick(List.of("x", "xy", "xz", "z"));
            written.put(write("u" + random.below(3), name), name);
        }

        for (String feed : feeds) {
            long oldest = script.call(script.session("u0"), Watcher.subscribing(feed))
                    .getDone()
                    .getSubscribed()
                    .getOldest();
            assertThat(new Watcher(script, feed, "", oldest - 1).read(1).ended())
                    .isNotNull();
            assertThat(new Watcher(script, feed, "", oldest)
                            .read(Long.MAX_VALUE).batches().stream().map(Batch::revision))
                    .isNotEmpty()
                    .isEqualTo(written.tailMap(oldest, false).keySet().stream()
                            .filter(revision -> FeedRules.covers(Watcher.feed(feed), written.get(revision)))
                            .toList());
        }
        assertThatNothingStays();
    }

    private void assertThatNothingStays() {
        script.work(1_000_000);
        script.tick(Limits.HISTORY_NANOS);
        assertThat(script.kernel().history().bytes()).isZero();
        assertThat(List.of(Tables.HISTORY, Tables.HISTORY_ACCOUNTS, Tables.HISTORY_LINKS))
                .allMatch(table -> script.view().scan(table, table.key(), 1).isEmpty());
    }
}
