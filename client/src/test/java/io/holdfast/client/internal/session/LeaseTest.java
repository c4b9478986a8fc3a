// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.session;

import static io.holdfast.client.internal.session.SessionState.CONNECTED;
import static io.holdfast.client.internal.session.SessionState.LOST;
import static io.holdfast.client.internal.session.SessionState.SUSPENDED;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Tests a lease with a time to live of 100, a grace period of 20 and the opening time 1,000. */
class LeaseTest {
    private final Lease lease = new Lease(100, 20, 1_000);

    @Test
    void silence_suspends_thenLoses() {
        assertThat(lease.state(1_019)).isEqualTo(CONNECTED);
        assertThat(lease.state(1_020)).isEqualTo(SUSPENDED);
        assertThat(lease.state(1_099)).isEqualTo(SUSPENDED);
        assertThat(lease.state(1_100)).isEqualTo(LOST);
    }

    private long idleKeepAlive(long at) {
        assertThat(lease.isIdleAt(lease.sending(at - 1))).isFalse();
        return lease.sending(at);
    }

    private void answerWithRest(long nonce, long at) {
        lease.answered(nonce, at);
        lease.beginRest(nonce, 30);
    }

    @Test
    void rest_postponesTheLease_fromTheSending() {
        answerWithRest(idleKeepAlive(1_010), 1_015);
        lease.use(1_050);
        assertThat(lease.state(1_059)).isEqualTo(CONNECTED);
        assertThat(lease.state(1_060)).isEqualTo(SUSPENDED);
        assertThat(lease.state(1_139)).isEqualTo(SUSPENDED);
        assertThat(lease.state(1_140)).isEqualTo(LOST);
    }

    @Test
    void useDuringARest_beginsTheLease() {
        answerWithRest(idleKeepAlive(1_010), 1_015);
        lease.use(1_020);
        assertThat(lease.state(1_039)).isEqualTo(CONNECTED);
        assertThat(lease.state(1_040)).isEqualTo(SUSPENDED);
    }

    @Test
    void restThatCrossesARequest_isDeclined() {
        long crossed = idleKeepAlive(1_010);
        lease.use(1_011);
        idleKeepAlive(1_014);
        answerWithRest(crossed, 1_015);
        assertThat(lease.state(1_030)).isEqualTo(SUSPENDED);
    }

    @Test
    void answer_countsFromTheSending() {
        long nonce = lease.sending(1_010);
        lease.answered(nonce, 1_040);
        assertThat(lease.state(1_029)).isEqualTo(CONNECTED);
        assertThat(lease.state(1_030)).isEqualTo(SUSPENDED);
    }

    @Test
    void answerBeforeTheEnd_connectsAgain() {
        long nonce = lease.sending(1_090);
        assertThat(lease.state(1_095)).isEqualTo(SUSPENDED);
        lease.answered(nonce, 1_099);
        assertThat(lease.state(1_099)).isEqualTo(CONNECTED);
    }

    @Test
    void suspensionThatNobodyHasSeen_isCounted() {
        lease.answered(lease.sending(1_010), 1_019);
        assertThat(lease.lateAnswers()).isZero();
        lease.answered(lease.sending(1_029), 1_030);
        assertThat(lease.state(1_030)).isEqualTo(CONNECTED);
        assertThat(lease.lateAnswers()).isOne();
    }

    @Test
    void answerAfterTheEnd_doesNotBringItBack() {
        long nonce = lease.sending(1_099);
        lease.answered(nonce, 1_100);
        assertThat(lease.state(1_100)).isEqualTo(LOST);
        assertThat(lease.state(1_000)).isEqualTo(LOST);
    }

    @Test
    void answersOutOfOrder_neverShortenIt() {
        long first = lease.sending(1_005);
        long second = lease.sending(1_015);
        lease.answered(second, 1_016);
        lease.answered(first, 1_017);
        lease.answered(999, 1_018);
        assertThat(lease.state(1_034)).isEqualTo(CONNECTED);
        assertThat(lease.state(1_035)).isEqualTo(SUSPENDED);
    }

    /** The clock of a suspended machine can stand still. It continues from the same time when the machine resumes. */
    @Test
    void timeThatTheClockDoesNotCount_prolongsTheLease_byNoMoreThanTheRestOfTheGrace() {
        long before = lease.sending(1_010);
        // The machine is suspended here, for example for an hour. The answer is in the socket's buffer.
        lease.answered(before, 1_012);
        lease.sending(1_013); // no answer, because the session has ended
        assertThat(lease.state(1_029)).isEqualTo(CONNECTED);
        assertThat(lease.state(1_030)).isEqualTo(SUSPENDED);
    }

    @Test
    void timeThatTheClockCounts_isOverWhenTheMachineWakesUp() {
        long before = lease.sending(1_010);
        lease.answered(before, 9_000);
        assertThat(lease.state(9_000)).isEqualTo(LOST);
    }

    @Test
    void shorterTtl_holdsAtOnce() {
        lease.adjust(50, 10);
        assertThat(lease.state(1_010)).isEqualTo(SUSPENDED);
        assertThat(lease.state(1_050)).isEqualTo(LOST);
    }
}
