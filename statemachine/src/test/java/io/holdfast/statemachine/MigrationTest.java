// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.MessageLite;
import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.SessionId;
import io.holdfast.protocol.v1.Outcome;
import io.holdfast.statemachine.core.EntryApplier;
import io.holdfast.statemachine.core.Replies;
import io.holdfast.statemachine.dict.DictDsl;
import io.holdfast.statemachine.log.LogItem;
import io.holdfast.statemachine.rows.BarrierRow;
import io.holdfast.statemachine.rows.MetaRow;
import io.holdfast.statemachine.store.CanonicalRows;
import io.holdfast.statemachine.store.Rows;
import io.holdfast.statemachine.store.StateDigest;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import io.holdfast.statemachine.world.UsageRecount;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests two replicas: one has applied the log of the first release again, and one has loaded its snapshot. */
class MigrationTest {
    /** Commands that complete the waits of the history. Each barrier needs its rounds for them. */
    private static final String CONTINUATION = """
            b barrier.done B 0      | a passed 0, c runs 1 0, b passed 1
            c barrier.done B 1      | d passed 1, c passed 0
            a event.set E           | d ok, a ok
            """;

    private final Script replayed = new Script().version(0);
    private final Script loaded = new Script().version(0);

    @BeforeEach
    void applyHistory() {
        both(MigrationTest::history);
        rewriteAsFirstRelease(loaded);
        assertThat(StateDigest.of(loaded.store())).isNotEqualTo(StateDigest.of(replayed.store()));
    }

    private static void history(Script script) {
        script.play("""
                a open E event          | a created
                a event.set E           | a ok
                a event.clear E         | a ok
                d event.wait E          | -
                a open L lock           | a created
                a open C condition L    | a created
                b lock.acquire L        | b granted #1
                b condition.wait C      | -
                a lock.acquire L        | a granted #2
                a condition.notify C    | a woke 1
                a create X lock         | a created
                a open Q queue          | a created
                a queue.put Q 1         | a ok
                c queue.join Q          | -
                a queue.done Q 1        | c ok, a ok
                a queue.done Q 1        | a OVER_RELEASE
                a open B barrier 2      | a created
                a barrier.wait B        | -
                b barrier.wait B action | b runs 0 1
                c barrier.wait B action | -
                d barrier.wait B        | -
                a open K barrier 2      | a created
                a barrier.wait K 0      | a timed-out
                a open D dict           | a created
                """);
        for (int i = 0; i < 2; i++) { // the second outcome has the large value
            script.send(
                    script.session("a"),
                    DictDsl.put(script.object("D"), TestValues.integer(1), TestValues.text("x".repeat(5_000))));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 120, 20_000})
    void replicas_takeTheSameSteps_whileTheyAreUsedAndRestarted_andEndEqual(int work) {
        both(script -> script.version(ClusterVersions.EQUAL_REPLICAS).work(work));
        int entries = 0;
        do {
            int step = entries++;
            both(script -> {
                script.apply(traffic(script, step));
                script.restart();
            });
            assertThat(loaded.applied().work()).isEqualTo(replayed.applied().work());
            assertThat(meta(loaded).getMigrateFrom()).isEqualTo(meta(replayed).getMigrateFrom());
            assertThat(StateDigest.comparable(loaded.store())).isEqualTo(StateDigest.comparable(replayed.store()));
        } while (!CanonicalRows.isMigrated(meta(loaded)) && entries < 1_000);

        assertThat(entries).isBetween(work < 1_000 ? 10 : 1, 999);
        assertThat(StateDigest.of(loaded.store())).isEqualTo(StateDigest.of(replayed.store()));
        assertCountsAreExact(loaded.view());
        loaded.finish();
        loaded.work(0);
        loaded.play(CONTINUATION);
    }

    /** Returns items that change holdings and handles before and behind the place of the migration. */
    private static LogItem[] traffic(Script script, int step) {
        String line = List.of(
                        "create Y lock",
                        "lock.acquire X",
                        "queue.put Q 2 ack 19,20",
                        "barrier.wait K",
                        "lock.release X")
                .get(step % 5);
        return step % 2 == 1 || step > 80
                ? new LogItem[0]
                : Stream.of("a", "d")
                        .map(name ->
                                script.item(script.session(name), KindDsls.command(script, List.of(line.split(" ")))))
                        .toArray(LogItem[]::new);
    }

    @Test
    void entry_migratesOnlyItsShare_andAsksForTheNext() {
        loaded.version(ClusterVersions.EQUAL_REPLICAS).work(200);
        loaded.apply();

        assertThat(loaded.finish())
                .hasSizeGreaterThan(5)
                .allSatisfy(applied -> assertThat(applied.work()).isLessThan(200));
        assertThat(StateDigest.comparable(loaded.store())).isNull();
    }

    @Test
    void refusal_thatGetsOtherWords_countsWithItsNewSize() {
        loaded.version(ClusterVersions.QUOTAS).work(120);
        SessionId session = loaded.open("e");
        long sequence = loaded.send(session, KindDsls.command(loaded, List.of("barrier.wait", "K")));

        loaded.work(0);
        loaded.finish();

        assertThat(Replies.find(loaded.view(), session, sequence).getRefused().getDetail())
                .contains("while the cluster was upgraded");
        UsageRecount.check(loaded.view());
    }

    @Test
    void counters_ofItems_startAgain_onlyAfterTheBacklog() {
        both(script -> {
            script.version(ClusterVersions.ACCESS_CONTROL).work(1);
            script.apply(traffic(script, 0));
        });
        assertThat(loaded.applied().backlog()).isPositive();
        assertThat(StateDigest.comparable(loaded.store())).isEqualTo(StateDigest.comparable(replayed.store()));

        both(script -> {
            script.version(ClusterVersions.EQUAL_REPLICAS).work(0);
            script.apply();
            assertThat(script.reported()).isEqualTo("d created");
            script.finish();
        });

        assertThat(StateDigest.of(loaded.store())).isEqualTo(StateDigest.of(replayed.store()));
    }

    @Test
    void barrier_ofASnapshot_runsItsActions_beforeTheVersionRises() {
        loaded.work(2_000);
        loaded.play(CONTINUATION);
    }

    @Test
    void barrier_thatAnEarlierReleaseHasNumbered_getsItsRounds() {
        Rows rows = new Rows(loaded.store());
        long id = loaded.object("B").value();
        BarrierRow barrier = rows.require(Tables.BARRIERS, Tables.BARRIERS.key(id));
        rows.update(
                Tables.BARRIERS,
                Tables.BARRIERS.key(id),
                barrier.toBuilder().setRounds(id).build());
        rows.commit();
        loaded.restart();

        loaded.version(ClusterVersions.EQUAL_REPLICAS).play(CONTINUATION);
    }

    @Test
    void comparableHash_ignoresTheForm_butNotTheMeaning() {
        assertThat(StateDigest.comparable(loaded.store()))
                .isNotNull()
                .isEqualTo(StateDigest.comparable(replayed.store()));

        Rows rows = new Rows(loaded.store());
        rewrite(rows, Tables.EVENTS, event -> event.toBuilder().setSet(true).build());
        rows.commit();

        assertThat(StateDigest.comparable(loaded.store())).isNotEqualTo(StateDigest.comparable(replayed.store()));
    }

    private void both(Consumer<Script> action) {
        action.accept(replayed);
        action.accept(loaded);
    }

    private static MetaRow meta(Script script) {
        return EntryApplier.meta(script.view());
    }

    private static void assertCountsAreExact(View view) {
        for (var session : all(view, Tables.SESSIONS)) {
            long id = session.key().number(0);
            assertThat(view.scan(Tables.HANDLES, Tables.HANDLES.key(id), 1_000))
                    .hasSize(session.row().getHandles());
            assertThat(view.scan(Tables.HOLDINGS, Tables.HOLDINGS.key(id), 1_000))
                    .hasSize(session.row().getHoldings());
        }
    }

    /** Removes from the store what the first release did not write. */
    private static void rewriteAsFirstRelease(Script script) {
        Rows rows = new Rows(script.store());
        rewrite(
                rows,
                Tables.META,
                row -> row.toBuilder().clearItemsReceived().clearItemsApplied().build());
        rewrite(
                rows,
                Tables.SESSIONS,
                row -> row.toBuilder().clearHandles().clearHoldings().build());
        rewrite(rows, Tables.EVENTS, row -> row.toBuilder().clearWokenTo().build());
        rewrite(
                rows,
                Tables.CONDITIONS,
                row -> row.toBuilder().clearNotifiedTo().build());
        rewrite(rows, Tables.QUEUES, row -> row.toBuilder().clearJoinedTo().build());
        rewrite(rows, Tables.BARRIERS, MigrationTest::ofFirstRelease);
        rewrite(rows, Tables.REPLIES, MigrationTest::ofFirstRelease);
        assertThat(all(rows, Tables.BARRIER_ROUNDS)).isNotEmpty().allSatisfy(rows::delete);
        assertThat(all(rows, Tables.LARGE_REPLIES)).isNotEmpty().allSatisfy(large -> {
            rows.delete(large);
            rows.update(
                    Tables.REPLIES,
                    Tables.REPLIES.key(large.key().number(0), large.key().number(1)),
                    large.row());
        });
        rows.commit();
        script.restart();
    }

    private static BarrierRow ofFirstRelease(BarrierRow barrier) {
        BarrierRow.Builder row = barrier.toBuilder().clearRounds().clearRunningTo();
        if (barrier.hasBroken()) {
            String detail = barrier.getBroken().getDetail();
            row.getBrokenBuilder()
                    .setDetail(detail.replace("Reset the barrier to use it again", "It is whole again after a reset"));
        }
        return row.build();
    }

    private static Outcome ofFirstRelease(Outcome outcome) {
        return outcome.hasRefused()
                ? Outcome.newBuilder()
                        .setRefused(outcome.getRefused().toBuilder().setDetail("Other words."))
                        .build()
                : outcome;
    }

    private static <R extends MessageLite> void rewrite(Rows rows, Table<R> table, UnaryOperator<R> change) {
        all(rows, table).forEach(row -> rows.update(table, row.key(), change.apply(row.row())));
    }

    private static <R extends MessageLite> List<View.Row<R>> all(View view, Table<R> table) {
        return view.scan(table, table.key(), Integer.MAX_VALUE);
    }
}
