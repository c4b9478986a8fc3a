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
        RestoredState.prepare(script.store(), 1_000_000, ClusterVersions.LATEST);
        script.restart();

        assertThat(script.kernel().sessionCount()).isZero();
        assertThat(script.kernel().revision()).isGreaterThanOrEqualTo(1_000_000);
        assertThat(script.inspect(script.object("L")).getLock().getHeld()).isFalse();
        assertThat(script.inspect(script.object("Q")).getQueue().getSize())
                .as("a second delivery would have dropped the item")
                .isEqualTo(1);
    }

    @Test
    void revisionThatWasReached_isRefused() {
        assertThatThrownBy(() ->
                        RestoredState.prepare(script.store(), script.kernel().revision(), ClusterVersions.LATEST))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
