// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.core;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.TextFormat;
import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Outcome;
import io.holdfast.statemachine.Script;
import io.holdfast.statemachine.rows.UsageRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.store.Tables;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RequestKeysTest {
    private final Script script = new Script().singleCalls().play("a open L lock | a created");

    @AfterEach
    void keysLeaveNoRows() {
        script.close(script.session("a"));
        script.tick(Limits.REQUEST_KEY_NANOS);
        for (Table<?> table : List.of(
                Tables.REQUESTS, Tables.REQUEST_WAITS, Tables.REQUEST_ENDS, Tables.REQUEST_USAGE, Tables.REPLIES)) {
            assertThat(script.view().scan(table, table.key(), 1))
                    .as(table.name())
                    .isEmpty();
        }
    }

    @Test
    void repetition_getsTheFirstOutcome_forTwoMinutes() {
        script.play("""
                a key k lock.acquire L          | a granted #1
                a key t lock.acquire L 0        | a timed-out
                a lock.release L #1             | a ok
                restart                         | -
                tick 119s                       | -
                b key k lock.acquire L          | b granted #1
                a key t lock.acquire L 0        | a timed-out
                a key k lock.acquire L 5s       | a INVALID_ARGUMENT
                tick 1s                         | -
                a key k lock.acquire L          | a granted #2
                """);
    }

    @Test
    void repetitionOfAWait_keepsItsPosition_andItsKeyOutlastsIt() {
        script.play("""
                a lock.acquire L                | a granted #1
                b key k lock.acquire L          | -
                c key m lock.acquire L          | -
                tick 500s                       | -
                b key k lock.acquire L          | b waits as 1
                a lock.release L #1             | b granted #2, a ok
                expire c                        | c SESSION_ENDED
                a delete L                      | a true
                tick 119s                       | -
                b key k lock.acquire L          | b granted #2
                """);
    }

    @Test
    void cancel_decidesOnce_alsoBeforeTheRequest() {
        script.play("""
                a cancel-key early              | a true
                a key early lock.acquire L      | a CANCELLED
                a key k lock.acquire L          | a granted #1
                a cancel-key k                  | a false
                b key w lock.acquire L          | -
                a cancel-key w                  | a INVALID_ARGUMENT
                b cancel-key w                  | b CANCELLED, b true
                b cancel-key w                  | b true
                b key w lock.acquire L          | b CANCELLED
                """);
    }

    @Test
    void lastReferenceInAnItem_outlastsAGet_onlyInAnOwnSession() {
        script.sharedCalls().play("""
                a open Q queue                  | a created
                a create E event                | a created
                a create F event                | a created
                a queue.put Q @E                | a ok
                a queue.put Q @F                | a ok
                a drop E                        | a true
                a drop F                        | a true
                a queue.get Q                   | a got @E
                b queue.get Q                   | b got @F
                a event.set E                   | a ok
                a event.set F                   | a OBJECT_DELETED
                """);
    }

    @Test
    void users_haveTheirOwnKeys() {
        script.open("b", 7);
        script.play("""
                a key k lock.acquire L 0        | a granted #1
                b key k lock.acquire L 0        | b timed-out
                """);
    }

    @Test
    void waitThatItsOwnCommandEnds_isKept() throws TextFormat.ParseException {
        Command wait =
                TextFormat.parse("name: 'B' opening { barrier { parties: 1 } } barrier { wait {} }", Command.class)
                        .toBuilder()
                        .setRequestKey(Script.requestKey("k"))
                        .build();
        Outcome first = script.call(script.session("a"), wait.toBuilder());
        assertThat(first.getDone().getBarrier().hasPassed()).isTrue();
        assertThat(script.call(script.session("a"), wait.toBuilder())).isEqualTo(first);
    }

    @Test
    void fullTable_refusesNewKeys_butNoRepetitionOrRelease() {
        script.play("a key k lock.acquire L | a granted #1");
        addUsage(Limits.REQUEST_KEY_BYTES);
        script.play("""
                a key n lock.acquire L          | a RESOURCE_EXHAUSTED
                a key k lock.acquire L          | a granted #1
                a key r lock.release L #1       | a ok
                a cancel-key c                  | a true
                """);
        addUsage(-Limits.REQUEST_KEY_BYTES);
        script.play("a key n lock.acquire L | a granted #2");
    }

    private void addUsage(long bytes) {
        Key key = Tables.REQUEST_USAGE.key(0);
        long sum = script.view().require(Tables.REQUEST_USAGE, key).getBytes() + bytes;
        script.change(context -> {
            context.rows().setVersion(ClusterVersions.CALLS);
            context.rows()
                    .upsert(
                            Tables.REQUEST_USAGE,
                            key,
                            UsageRow.newBuilder().setBytes(sum).build());
        });
    }
}
