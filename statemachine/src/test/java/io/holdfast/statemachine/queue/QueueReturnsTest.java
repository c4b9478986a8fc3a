// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.queue;

import io.holdfast.statemachine.Script;
import org.junit.jupiter.api.Test;

/** Tests of puts that return taken items. */
class QueueReturnsTest {
    private final Script script = new Script().acknowledgeAtOnce().play("""
            a open Q queue max 2  | a created
            a queue.put Q 'x' 'y' | a ok
            b queue.get Q         | b got 'x'
            b received 1          | -
            """);

    @Test
    void item_returnsToItsPosition_inAFullQueueThatIsShutDown_andCountsOnce() {
        script.play("""
                a queue.put Q 'z'       | a ok
                a queue.shutdown Q      | a ok
                b queue.return Q 1 'x'  | b ok
                b queue.return Q 1 'x'  | b OVER_RELEASE
                a queue.get Q 9         | a got 'x' 'y' 'z'
                a queue.done Q 3        | a ok
                a queue.join Q within 0 | a ok
                """);
    }

    @Test
    void item_isDropped_afterAnImmediateShutdown() {
        script.play("""
                a queue.shutdown Q now  | a ok
                b queue.return Q 1 'x'  | b ok
                a queue.get Q           | a SHUT_DOWN
                a queue.join Q within 0 | a ok
                """);
    }

    @Test
    void wrongIds_areRefused() {
        script.play("""
                b queue.return Q 0 'x'          | b INVALID_ARGUMENT
                b queue.return Q 3 'x'          | b INVALID_ARGUMENT
                b queue.return Q 1,1 'x' 'x'    | b INVALID_ARGUMENT
                b queue.return Q 1 'x' 'x'      | b INVALID_ARGUMENT
                b queue.return Q 1 'x' delay 1s | b INVALID_ARGUMENT
                """);
    }

    @Test
    void idOfAnItem_isReplaced() {
        script.play("""
                b queue.return Q 2 'x' | b ok
                a queue.receive Q 9    | a got 2:'y'*1 3:'x'*1
                """);
    }

    @Test
    void idOfADelivery_isReplaced() {
        script.play("""
                a queue.receive Q      | a got 2:'y'*1
                b queue.return Q 2 'x' | b ok
                a queue.receive Q      | a got 3:'x'*1
                """);
    }

    @Test
    void idOfADelayedItem_isReplaced() {
        script.play("""
                a queue.receive Q         | a got 2:'y'*1
                a queue.nack Q 2 delay 1s | a ok
                b queue.return Q 2 'x'    | b ok
                a queue.receive Q         | a got 3:'x'*1
                """);
    }

    @Test
    void itemInTransit_getsANewId_ifAnotherHasTakenItsOwn() {
        script.play("""
                c queue.get Q          | c got 'y'
                b queue.return Q 2 'x' | b ok
                expire c               | -
                a queue.receive Q 9    | a got 2:'x'*1 3:'y'*1
                """);
    }
}
