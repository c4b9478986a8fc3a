// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.MapEntry;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.dict.DictDsl;
import io.holdfast.statemachine.list.ListDsl;
import io.holdfast.statemachine.lock.ConditionDsl;
import io.holdfast.statemachine.log.LogItem;
import io.holdfast.statemachine.queue.QueueDsl;
import io.holdfast.statemachine.rows.GarbageRow;
import io.holdfast.statemachine.store.Tables;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Entries of the first release must take the revisions, and have the outcomes, that they had in that release. */
class FirstReleaseTest {
    private static final List<Value> MANY = LongStream.range(0, Limits.BULK_VALUES)
            .mapToObj(TestValues::integer)
            .toList();

    private final Script script = new Script().version(0);

    @Test
    void barrier_thatBreaksWithAnAction_takesNoFurtherRevision() {
        script.play("""
                a open B barrier 2      | a created
                a barrier.wait B action | -
                a barrier.reset B       | a BROKEN, a ok
                """);
        assertThat(script.kernel().revision()).isEqualTo(4);
        assertThat(script.view().scan(Tables.BARRIER_ROUNDS, Tables.BARRIER_ROUNDS.key(), 1))
                .isEmpty();
    }

    @Test
    void session_thatEnds_breaksABarrierWithItsLastParty() {
        script.play("""
                a open B barrier 3      | a created
                a barrier.wait B t1     | -
                a barrier.wait B t2     | -
                close a                 | -
                """);
        assertThat(script.inspect(script.object("B")).getBarrier().getCulprit().getTag())
                .isEqualTo(2);
    }

    @Test
    void queue_deliversAllThatIsRequested_andTheEntryIsNotCut() {
        script.play("a open Q queue | a created");
        script.apply(
                item(QueueDsl.put(script.object("Q"), MANY, null)),
                item(QueueDsl.put(script.object("Q"), MANY, null)),
                item(QueueDsl.receive(script.object("Q"), MANY.size(), null)));

        assertThat(script.applied().backlog()).isZero();
        assertThat(script.inspect(script.object("Q")).getQueue().getDelivered()).isEqualTo(MANY.size());
    }

    /** The nodes of f43cbf8 do not refuse it, and apply the same log. */
    @Test
    void session_withMoreDeliveriesThanVersion4Allows_mayStillWait() {
        script.play("a open Q queue | a created");
        call(QueueDsl.put(script.object("Q"), MANY, null));
        call(QueueDsl.receive(script.object("Q"), MANY.size(), null));
        script.version(4);

        Reply reply = call(QueueDsl.receive(script.object("Q"), 1, 0L));

        assertThat(reply.hasTimedOut()).isTrue();
    }

    @Test
    void list_isRearrangedAtOnce() {
        script.play("a open L list | a created");
        call(ListDsl.of(script.object("L"), ListDsl.extend(MANY)));

        assertThat(call(ListDsl.of(script.object("L"), ListDsl.reverse())).getRevision())
                .isEqualTo(4);
        assertThat(script.kernel().revision()).isEqualTo(4);
    }

    @Test
    void condition_notifiesAsManyAsRequested() {
        script.play("""
                a open L lock           | a created
                a open C condition L    | a created
                """);
        for (int i = 0; i < Limits.NOTIFIED_AT_ONCE + 2; i++) {
            Stream.of("lock.acquire L", "condition.wait C")
                    .forEach(line -> script.apply(item(KindDsls.command(script, List.of(line.split(" "))))));
        }
        script.play("a lock.acquire L | a granted #1");

        Reply reply = call(ConditionDsl.wake(script.object("C"), 0, 0, Limits.NOTIFIED_AT_ONCE + 1));

        assertThat(reply.getCondition().getNotified().getCount()).isEqualTo(Limits.NOTIFIED_AT_ONCE + 1);
    }

    @Test
    void dict_expiresLargeKeysWithOneTimer() {
        script.play("a open D dict | a created");
        List<MapEntry> entries = LongStream.range(0, 100)
                .mapToObj(i -> MapEntry.newBuilder()
                        .setKey(TestValues.text("k".repeat(1_000) + i))
                        .setValue(TestValues.integer(i))
                        .build())
                .toList();
        call(DictDsl.living(DictDsl.update(script.object("D"), entries), Script.SECOND));

        script.tick(Script.SECOND);

        assertThat(script.inspect(script.object("D")).getDict().getSize()).isZero();
    }

    @Test
    void collection_takesAsManyEntriesForEachPhase() {
        script.play("a open L list | a created");
        call(ListDsl.of(script.object("L"), ListDsl.extend(MANY.subList(0, 1))));
        script.collect(3);
        script.apply();
        assertThat(collection().getPhase()).isEqualTo(GarbageRow.Phase.TRACE);
        script.apply();
        assertThat(collection().getPhase()).isEqualTo(GarbageRow.Phase.RECLAIM);
    }

    private GarbageRow collection() {
        return script.view().require(Tables.GC, Tables.GC.key());
    }

    private LogItem item(Command.Builder command) {
        return script.item(script.session("a"), command);
    }

    private Reply call(Command.Builder command) {
        return script.call(script.session("a"), command).getDone();
    }
}
