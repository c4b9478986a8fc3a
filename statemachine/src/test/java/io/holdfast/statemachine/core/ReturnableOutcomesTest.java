// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.statemachine.Script;
import io.holdfast.statemachine.rows.QueueRow;
import io.holdfast.statemachine.store.Tables;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests of grants whose outcomes the client has not acknowledged when its session ends. */
class ReturnableOutcomesTest {
    private final Script script = new Script().acknowledgeAtOnce();

    @Test
    void itemsOfADeadTaker_areBack_inTheirOrder() {
        script.play("""
                a open Q queue                | a created
                b queue.get Q                 | -
                b queue.get Q 2               | -
                a queue.put Q 1 2 3 4         | b got 1, b got 2 3, a ok
                expire b                      | -
                a queue.get Q 9               | a got 1 2 3 4
                """);
        assertThat(queue().getInTransit()).isEqualTo(4);
    }

    private QueueRow queue() {
        return script.view()
                .require(Tables.QUEUES, Tables.QUEUES.key(script.object("Q").value()));
    }

    @Test
    void itemThatWasReceived_goesWithItsTaker() {
        script.play("""
                a open Q queue                | a created
                a queue.put Q 1 2 3           | a ok
                b queue.get Q                 | b got 1
                b queue.get Q                 | b got 2
                b queue.get Q                 | b got 3
                b received 1                  | -
                // again, as the next command does, and one that never was
                b queue.done Q 1 ack 1,3,99   | b ok
                b received 1,3                | -
                expire b                      | -
                a queue.get Q 9               | a got 2
                """);
    }

    @Test
    void itemsThatComeBack_goToThoseWhoWait() {
        script.play("""
                a open Q queue                | a created
                b queue.get Q                 | -
                b queue.get Q                 | -
                c queue.get Q                 | -
                // an ending session gets none of its own items back
                b queue.get Q                 | -
                d queue.get Q                 | -
                a queue.put Q 1 2             | b got 1, b got 2, a ok
                close b                       | c got 1, d got 2
                """);
    }

    @Test
    void clientThatDoesNotAcknowledgeAtOnce_takesForGood() {
        new Script().play("""
                a open Q queue                | a created
                a queue.put Q 1 2             | a ok
                b queue.get Q                 | b got 1
                expire b                      | -
                a queue.get Q 9               | a got 2
                """);
    }

    @Test
    void deliveryThatWasNotReceived_doesNotCount() {
        script.play("""
                a open Q queue deliveries 1   | a created
                b queue.receive Q 2           | -
                a queue.put Q 'x' 'y'         | b got 1:'x'*1 2:'y'*1, a ok
                expire b                      | -
                c queue.receive Q 2           | c got 1:'x'*1 2:'y'*1
                c received 1                  | -
                expire c                      | -
                a queue.get Q within 0        | a timed-out
                """);
    }

    @Test
    void deliveryThatWasGivenBack_andDeliveredAgain_isThatOfTheLaterOutcome() {
        script.play("""
                a open Q queue                | a created
                a queue.put Q 'x' 'y'         | a ok
                b queue.receive Q 2           | b got 1:'x'*1 2:'y'*1
                b queue.nack Q 1              | b ok
                b queue.receive Q             | b got 1:'x'*2
                b queue.ack Q 2               | b ok
                expire b                      | -
                a queue.get Q 9               | a got 1:'x'*1
                """);
    }

    @Test
    void shutDownQueue_keepsTakersWaiting_whileAnItemMayComeBack() {
        script.play("""
                a open Q queue                | a created
                a queue.put Q 1 2             | a ok
                b queue.get Q                 | b got 1
                c queue.get Q                 | c got 2
                a queue.shutdown Q            | a ok
                d queue.get Q                 | -
                e queue.get Q                 | -
                expire b                      | d got 1
                d received 1                  | -
                c received 1                  | e SHUT_DOWN
                """);
    }

    @Test
    void queueThatWasCleared_orIsFull_takesTheItemBack_andOneThatIsClosedDropsIt() {
        script.play("""
                a open Q queue max 1          | a created
                a queue.put Q 1               | a ok
                b queue.get Q                 | b got 1
                a queue.put Q 2               | a ok
                a queue.clear Q               | a ok
                a queue.put Q 3               | a ok
                expire b                      | -
                c queue.get Q 2               | c got 1 3
                a queue.done Q 2              | a ok
                a queue.put Q 4               | a ok
                d queue.get Q                 | d got 4
                a queue.done Q 1              | a ok
                a queue.put Q 5               | a ok
                e queue.get Q                 | e got 5
                f queue.join Q                | -
                a queue.shutdown Q now        | a ok
                expire e                      | f ok
                """);
    }

    @Test
    void objectInAnItem_livesUntilTheItemIsReceived_andIsTheTakersThen() {
        script.play("""
                a open Q queue                | a created
                a create X event              | a created
                a queue.put Q @X              | a ok
                a drop X                      | a true
                b queue.get Q                 | b got @X
                expire b                      | -
                c queue.get Q                 | c got @X
                a delete Q                    | a true
                c received 1                  | -
                c event.set X                 | c ok
                c drop X                      | c true
                c event.set X                 | c OBJECT_DELETED
                """);
    }

    @Test
    void objectInAnItem_goesWithADeletedQueue_ifNobodyReceivesIt() {
        script.play("""
                a open Q queue                | a created
                a create X event              | a created
                a queue.put Q @X              | a ok
                a drop X                      | a true
                b queue.get Q                 | b got @X
                a delete Q                    | a true
                a event.set X                 | a ok
                expire b                      | -
                a event.set X                 | a OBJECT_DELETED
                """);
    }

    @Test
    void objectInAnItem_isNoGarbage_whileTheItemIsOnItsWay() {
        script.play("""
                a open Q queue                | a created
                a create X queue              | a created
                a queue.put X @X 1            | a ok
                a queue.put Q @X              | a ok
                a drop X                      | a true
                b queue.get Q                 | b got @X
                """);
        script.collect(1);
        script.finish();
        script.play("""
                b queue.get X 9 ack 1         | b got @X 1
                """);
    }

    @Test
    void notification_passesOn_ifTheWaiterDoesNotReceiveIt() {
        script.play("""
                a open L lock                 | a created
                a open C condition L          | a created
                b lock.acquire L              | b granted #1
                b condition.wait C            | -
                c lock.acquire L              | c granted #2
                c condition.wait C            | -
                d lock.acquire L              | d granted #3
                d condition.wait C            | -
                a lock.acquire L              | a granted #4
                a condition.notify C          | a woke 1
                a lock.release L              | b notified #5, a ok
                expire b                      | c notified #6
                c received 2                  | -
                // it has seen what it was notified of
                expire c                      | -
                a lock.acquire L              | a granted #7
                """);
    }

    @Test
    void lockAndPermitsThatNobodyOwns_areFree_ifTheWaiterDoesNotReceiveThem() {
        script.play("""
                a open L lock none            | a created
                a open S semaphore 2 none     | a created
                a lock.acquire L              | a granted #1
                a semaphore.drain S           | a drained 2
                a received 3,4                | -
                b lock.acquire L              | -
                b semaphore.acquire S 2       | -
                a lock.release L              | b granted #2, a ok
                a semaphore.release S 2       | b ok, a ok
                c lock.acquire L              | -
                c semaphore.acquire S 1       | -
                expire b                      | c granted #3, c ok
                c received 1,2                | -
                expire c                      | -
                a lock.acquire L 0            | a timed-out
                a semaphore.drain S           | a drained 1
                """);
    }

    @Test
    void lockThatNobodyOwns_andThatWasReleasedSince_isNotFreedTwice() {
        script.play("""
                a open L lock none            | a created
                b lock.acquire L              | b granted #1
                a lock.release L              | a ok
                c lock.acquire L              | c granted #2
                expire b                      | -
                a lock.acquire L 0            | a timed-out
                """);
    }

    @Test
    void manyOutcomes_goBackOverSeveralEntries() {
        script.play("""
                a open Q queue                | a created
                a queue.put Q 1 2 3 4 5 6 7   | a ok
                b queue.get Q                 | b got 1
                b queue.get Q                 | b got 2
                b queue.get Q 2               | b got 3 4
                b queue.get Q                 | b got 5
                """);
        script.work(1);
        script.expire(script.session("b"));
        assertThat(script.finish()).hasSizeGreaterThan(4);
        script.work(0);
        script.play("a queue.get Q 9 | a got 1 2 3 4 5 6 7");
        assertThat(script.view().scan(Tables.SESSIONS, Tables.SESSIONS.key(), 9))
                .extracting(row -> row.key().number(0))
                .isEqualTo(List.of(script.session("a").value()));
    }
}
