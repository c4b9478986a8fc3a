// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.v1.SessionSummary;
import org.junit.jupiter.api.Test;

/** Tests the first state of a restored cluster, and the list of sessions before and after. */
class RestoredStateTest {
    private final Script script = new Script().play("""
            a open L lock               | a created
            a open Q queue deliveries 2 | a created
            a lock.acquire L            | a granted #1
            a queue.put Q 'x'           | a ok
            a queue.receive Q           | a got 1:'x'*1
            b lock.acquire L            | -
            tick 3s                     | -
            b queue.receive Q           | -
            """);

    @Test
    void sessions_showTheirHoldingsAndTheirOldestWait() {
        try (StateCursor state = script.kernel().openCursor()) {
            assertThat(state.sessions(0, 1))
                    .extracting(SessionSummary::getHoldings)
                    .containsExactly(2);
            SessionSummary waiting =
                    state.sessions(script.session("a").value(), 9).get(0);
            assertThat(waiting.getWaits()).isEqualTo(2);
            assertThat(waiting.getOldestWaitNanos()).isEqualTo(3 * Script.SECOND);
        }
    }

    @Test
    void allSessionsEnd_andNothingPassesBetweenThem() {
        restore();

        assertThat(script.kernel().sessionCount()).isZero();
        assertThat(script.kernel().revision()).isGreaterThanOrEqualTo(1_000_000);
        assertThat(script.inspect(script.object("L")).getLock().getHeld()).isFalse();
        assertThat(script.inspect(script.object("Q")).getQueue().getSize())
                .as("a second delivery would have dropped the item")
                .isEqualTo(1);
    }

    private void restore() {
        RestoredState.prepare(script.store(), 1_000_000, ClusterVersions.LATEST);
        script.restart();
    }

    @Test
    void leadersCandidatesReadersKeysAndLeases_end() {
        script.play("""
                a open E election            | a created
                a election.campaign E 'a'    | a granted #2
                b election.campaign E 'b'    | -
                a open RW read_write_lock    | a created
                a read_write_lock.acquire RW | a granted #3
                b lock.acquire RW            | -
                a open R rlock               | a created
                a rlock.acquire R lease=5s   | a granted #4 for 5000ms after 0ms
                a open T lock_table          | a created
                a lock_table.acquire T x     | a granted #5
                """);

        restore();

        script.play("""
                c election.campaign E 'c' 0 | c granted #6
                c lock.acquire RW 0         | c granted #7
                c rlock.acquire R 0         | c granted #8
                c lock_table.acquire T x 0  | c granted #9
                tick 9s                     | -
                c rlock.release R #8        | c ok
                """);
    }

    @Test
    void timesToLiveAndBuckets_continueWithTheTimeThatWasLeft() {
        script.play("""
                a open E event                 | a created
                a ttl E 5s                     | a true
                a open R rate_limiter 1 5s 1   | a created
                a rate_limiter.reserve R k 1 0 | a in 0 left 0
                tick 2s                        | -
                """);

        restore();

        script.play("""
                c rate_limiter.reserve R k 1 0 | c not before 3000ms left 0
                c event.wait E                 | -
                tick 2999ms                    | -
                tick 1ms                       | c OBJECT_DELETED
                c rate_limiter.reserve R k 1 0 | c in 0 left 0
                """);
    }

    @Test
    void revisionThatWasReached_isRefused() {
        assertThatThrownBy(() ->
                        RestoredState.prepare(script.store(), script.kernel().revision(), ClusterVersions.LATEST))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
