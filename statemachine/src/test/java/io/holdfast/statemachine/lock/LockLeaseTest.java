// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.statemachine.Script;
import org.junit.jupiter.api.Test;

class LockLeaseTest {
    private final Script script = new Script();

    @Test
    void lease_endsAllHolds_andCountsFromTheGrant() {
        script.play("""
                a open R rlock               | a created
                a rlock.acquire R lease=5s   | a granted #1 for 5000ms after 0ms
                a rlock.acquire R            | a granted #1 x2 for 5000ms after 0ms
                b rlock.acquire R lease=2s   | -
                c rlock.acquire R            | -
                tick 4s                      | -
                tick 1s                      | b granted #2 for 2000ms after 5000ms
                a rlock.release R #1         | a HELD_BY_ANOTHER
                a rlock.acquire R 0 if R#1   | a STALE_TOKEN
                tick 2s                      | c granted #3
                tick 100s                    | -
                c rlock.release R #3         | c ok
                """);
    }

    @Test
    void furtherHold_onlyLengthensAnExistingLease() {
        script.play("""
                a open R rlock               | a created
                a rlock.acquire R lease=5s   | a granted #1 for 5000ms after 0ms
                a rlock.acquire R lease=1s   | a granted #1 x2 for 5000ms after 0ms
                a rlock.acquire R lease=9s   | a granted #1 x3 for 9000ms after 0ms
                a open S rlock               | a created
                a rlock.acquire S            | a granted #2
                a rlock.acquire S lease=1s   | a granted #2 x2
                """);
    }

    @Test
    void extend_replacesTheEnd_forTheHolderOnly() {
        script.play("""
                a open L lock                | a created
                a lock.extend L 5s           | a NOT_HELD
                a lock.acquire L             | a granted #1
                b lock.acquire L             | -
                b lock.extend L 5s           | b HELD_BY_ANOTHER
                a lock.extend L 0            | a INVALID_ARGUMENT
                a lock.extend L 2s #1        | a ok
                tick 1s                      | -
                a lock.extend L 9s           | a ok
                tick 5s                      | -
                a lock.extend L 1s           | a ok
                tick 1s                      | b granted #2
                b lock.extend L 5s #1        | b NOT_HELD
                """);
    }

    @Test
    void lockDelay_followsTheEndOfALease_butNotARelease() {
        script.play("""
                a open L lock 3s             | a created
                a lock.acquire L lease=1s    | a granted #1 for 1000ms after 0ms
                a lock.release L             | a ok
                a lock.acquire L lease=2s    | a granted #2 for 2000ms after 0ms
                b lock.acquire L             | -
                tick 2s                      | -
                a lock.release L             | a NOT_HELD
                tick 3s                      | b granted #3
                """);
    }

    @Test
    void leaseOfALockWithoutAnOwner_outlivesItsSession_andARestart() {
        script.play("""
                a open L lock none           | a created
                a lock.acquire L lease=5s    | a granted #1 for 5000ms after 0ms
                b lock.acquire L             | -
                """);
        script.close(script.session("a"));
        script.restart();
        script.play("""
                tick 4s                      | -
                tick 1s                      | b granted #2
                """);
    }

    @Test
    void waitForACondition_pausesTheLease() {
        script.play("""
                a open R rlock               | a created
                a open C condition R         | a created
                a rlock.acquire R lease=5s   | a granted #1 for 5000ms after 0ms
                tick 2s                      | -
                a condition.wait C 60s       | -
                """);
        script.tick(60 * Script.SECOND);
        assertThat(script.inspect(script.object("R")).getLock().getLeaseNanos()).isEqualTo(3 * Script.SECOND);
    }

    @Test
    void cycleThroughALease_isNoDeadlock() {
        script.play("""
                a open R rlock               | a created
                a open S rlock               | a created
                a rlock.acquire R lease=5s   | a granted #1 for 5000ms after 0ms
                b rlock.acquire S            | b granted #2
                b rlock.acquire R            | -
                a rlock.acquire S            | -
                tick 5s                      | b granted #3
                """);
    }
}
