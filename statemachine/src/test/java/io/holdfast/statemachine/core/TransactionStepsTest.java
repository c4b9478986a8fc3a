// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.statemachine.Script;
import io.holdfast.statemachine.history.Watcher;
import io.holdfast.statemachine.world.UsageRecount;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests of steps that have events, timers or holdings of their own. */
class TransactionStepsTest {
    /** A step that is always refused. */
    private static final String REFUSED = " ; then queue.ack Q 99";

    private final Script script =
            new Script().acknowledgeAtOnce().play("a open D dict | a created").play("a open Q queue | a created");

    @AfterEach
    void counters_equalARecount() {
        script.finish();
        UsageRecount.check(script.view());
    }

    @Test
    void events_areOneBatch_withTheGrantsToWaiters_andARefusedTransactionHasNone() {
        script.play("""
                a open L lock    | a created
                a lock.acquire L | a granted #1
                b lock.acquire L | -
                """);
        Watcher all = Watcher.of(script, "*");
        String steps = "a tx then lock.release L ; then dict.put D 1 2 ; then dict.put D 3 4";

        script.play(steps + REFUSED + " | a NOT_HELD@4");
        assertThat(all.next()).isEmpty();

        script.play(steps + " | b granted #2, a then(ok; done; done)").play("a dict.clear D | a ok");
        assertThat(all.next()).isEqualTo("L released #1, D put 1=2, D put 3=4, L granted #2; D cleared");
    }

    @Test
    void keysWithLeases_areAcquiredTogether_andEachEndsByItself() {
        String steps = "a tx then lock_table.acquire T x lease=1s ; then lock_table.acquire T y lease=2s";
        script.play("a open T lock_table | a created").play(steps + REFUSED + " | a NOT_HELD@3");
        assertThat(script.inspect(script.object("T")).getLockTable().getKeysTotal())
                .isZero();

        script.play(steps + " | a then(granted #1 for 1000ms after 0ms; granted #2 for 2000ms after 0ms)")
                .play("""
                        b lock_table.acquire T x         | -
                        c lock_table.acquire T y         | -
                        d lock_table.acquire T x         | -
                        tick 1s                          | b granted #3
                        tick 1s                          | c granted #4
                        b tx then lock_table.release T x | d granted #5, b then(ok)
                        """);
    }

    @Test
    void readerThatReleasesInAStep_letsTheWriterInAfterTheLastStep() {
        script.play("""
                a open L read_write_lock                                             | a created
                a tx then read_write_lock.acquire L                                  | a then(granted #1)
                b lock.acquire L                                                     | -
                a tx then read_write_lock.release L ; then queue.ack Q 99            | a NOT_HELD@2
                a tx then read_write_lock.release L ; then read_write_lock.acquire L | a WOULD_WAIT@2
                a tx held L#1 ; then read_write_lock.release L ; then dict.clear D   | b granted #2, a then(ok; ok)
                """);
    }

    @Test
    void permitsOfARateLimiter_mustBeUsableAtOnce_andAnUndoneStepTakesNone() {
        String reserve = " then rate_limiter.reserve R k 1";
        script.play("a open R rate_limiter 1 1s 1 | a created")
                .play("a tx" + reserve + REFUSED + " | a NOT_HELD@2")
                .play("a tx" + reserve + " ;" + reserve + " | a WOULD_WAIT@2")
                .play("a tx" + reserve + " ; then rate_limiter.reserve R j 1 | a then(in 0 left 0; in 0 left 0)")
                .play("a tx then dict.put D 1 1 ;" + reserve + " 0 | a WOULD_WAIT@2")
                .play("tick 2s | -");

        assertThat(script.inspect(script.object("R")).getRateLimiter().getKeys())
                .isZero();
    }

    @Test
    void delayedItemsAndBoundEntries_areUndone_orKeepTheirRules() {
        String steps = "a tx then queue.put Q 1 delay 1s ; then dict.put D 1 1 bound 0";
        script.play("b queue.get Q | -")
                .play(steps + REFUSED + " | a NOT_HELD@3")
                .play("tick 1s | -")
                .play(steps + " | a then(ticket 1; done)")
                .play("tick 1s | b got 1")
                .play("close a | -")
                .play("b tx when dict.size D = 0 | b then()");
    }

    @Test
    void tokenOfALeader_isACondition_butElectionsAndTimesToLiveAreNoSteps() {
        script.play("""
                a open E election                   | a created
                a election.campaign E 'a'           | a granted #1
                a tx then election.resign E #1      | a INVALID_ARGUMENT@1
                a tx then lock.release E            | a OBJECT_MISMATCH@1
                a tx then ttl D 1s                  | a INVALID_ARGUMENT@1
                a tx then subscribe D               | a INVALID_ARGUMENT@1
                a tx held E#1 ; then dict.put D 1 1 | a then(done)
                a election.resign E #1              | a true
                a tx held E#1 ; then dict.put D 1 2 | a else()
                """);
    }

    @Test
    void stepThatDeletesAnElection_endsTheWaitOfItsLeader_unlessItIsUndone() {
        script.play("""
                a open E election                                | a created
                b election.campaign E 'b'                        | b granted #1
                b election.await E #1                            | -
                c election.campaign E 'c'                        | -
                a dict.put D 1 @E                                | a done
                a delete E                                       | a true
                a tx quiet dict.remove D 1 ; then queue.ack Q 99 | a NOT_HELD@2
                a tx quiet dict.remove D 1                       | b ok, c OBJECT_DELETED, a then(_)
                """);
    }
}
