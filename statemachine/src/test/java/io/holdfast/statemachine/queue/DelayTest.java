// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.statemachine.RestoredState;
import io.holdfast.statemachine.Script;
import io.holdfast.statemachine.access.Caller;
import org.junit.jupiter.api.Test;

/** Tests of delayed items. */
class DelayTest {
    private final Script script = new Script().play("a open Q queue max 3 deliveries 2 | a created");

    @Test
    void delayedItem_countsAsAddedOnce() {
        script.play("""
                a queue.put Q 'x' 'y' delay 5s | a ticket 1
                tick 5s                        | -
                a queue.put Q 'now'            | a ok
                """);
        try (var cursor = script.kernel().openCursor()) {
            long queue = script.object("Q").value();
            assertThat(cursor.readAs(Caller.NODE, view -> view.queue(queue)).added())
                    .isEqualTo(3);
        }
    }

    @Test
    void items_enterAtTheirDeadlines_inThatOrder() {
        script.play("""
                a queue.put Q 'late' delay 9s  | a ticket 1
                a queue.put Q 'x' 'y' delay 5s | a ticket 2
                b queue.get Q 9                | -
                restart                        | -
                tick 4999999999                | -
                tick 1                         | b got 'x' 'y'
                a queue.put Q 'now'            | a ok
                tick 4s                        | -
                b queue.get Q 9                | b got 'now' 'late'
                """);
    }

    @Test
    void delayedItems_useRoom_andAreUnfinished_untilTheyAreCancelled() {
        script.play("""
                a queue.put Q 1 2 3 delay 5s | a ticket 1
                b queue.put Q 4 delay 5s     | -
                c queue.join Q               | -
                tick 4s                      | -
                a queue.cancel Q 2           | b ticket 4, a true
                a queue.cancel Q 2           | a false
                tick 1s                      | -
                a queue.cancel Q 1           | a false
                a queue.get Q 9              | a got 1 3
                a queue.done Q 2             | a ok
                a queue.clear Q              | c ok, a ok
                tick 9s                      | -
                a queue.get Q within 0       | a timed-out
                """);
    }

    @Test
    void returnedItem_keepsItsIdAndCount_andOutlivesItsConsumerAndAShutdown() {
        script.play("""
                a queue.put Q 'x'         | a ok
                b queue.receive Q         | b got 1:'x'*1
                b queue.nack Q 1 delay 5s | b ok
                close b                   | -
                a queue.shutdown Q        | a ok
                a queue.receive Q         | -
                tick 5s                   | a got 1:'x'*2
                a queue.nack Q 1 delay 5s | a ok
                a queue.get Q             | a SHUT_DOWN
                """);
    }

    @Test
    void restore_keepsDelaysAndTickets_andRepeatsNoTicket() {
        script.play("a queue.put Q 'x' 'y' delay 5s | a ticket 1");
        RestoredState.prepare(script.store(), 1_000, ClusterVersions.LATEST);
        script.restart();
        script.play("""
                b queue.cancel Q 1         | b true
                b queue.put Q 'z' delay 9s | b ticket 1001
                b queue.get Q 9            | -
                tick 5s                    | b got 'y'
                """);
    }

    @Test
    void earlierVersion_refusesADelay() {
        new Script().version(6).play("""
                a open Q queue           | a created
                a queue.put Q 1 delay 1s | a UNSUPPORTED
                a queue.join Q           | a ok
                """);
    }
}
