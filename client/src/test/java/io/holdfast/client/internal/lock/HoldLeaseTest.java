// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.v1.LockLease;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class HoldLeaseTest {
    private final HoldLease lease = new HoldLease();

    private static LockLease reply(long waited, long left) {
        return LockLease.newBuilder().setWaitedNanos(waited).setLeftNanos(left).build();
    }

    private void assertEndsAt(long end) {
        assertThat(lease.isOver(end - 1)).isFalse();
        assertThat(lease.isOver(end)).isTrue();
    }

    @Test
    void lease_countsFromTheSending_andTheWait_howeverLateTheReplyIs() {
        assertThat(lease.left(0)).isEmpty();
        lease.granted(1, reply(30, 50), 100, 170);
        assertEndsAt(180);
        assertThat(lease.left(170)).contains(Duration.ofNanos(10));
    }

    @Test
    void waitThatAFastClockHasMeasured_endsWithTheReply() {
        lease.granted(1, reply(900, 50), 100, 170);
        assertEndsAt(220);
    }

    @Test
    void longerLease_appliesWithItsReply_andAShorterOneAtOnce() {
        lease.granted(1, reply(0, 50), 0, 1);
        long longer = lease.request(80, 10);
        assertEndsAt(50);
        assertThat(lease.isAbandoned(60)).isFalse();
        lease.answered(longer, 2);
        assertEndsAt(90);
        long refused = lease.request(5, 20);
        assertEndsAt(25);
        lease.answered(refused, 0);
        assertEndsAt(90);
        assertThat(lease.isAbandoned(90)).isTrue();
    }

    @Test
    void replyThatWasOvertaken_changesNothing() {
        long first = lease.request(80, 0);
        long second = lease.request(20, 0);
        lease.answered(second, 3);
        lease.answered(first, 2);
        assertEndsAt(20);
    }

    @Test
    void endlessLease_doesNotOverflow() {
        lease.granted(1, reply(0, Long.MAX_VALUE), Long.MAX_VALUE - 5, Long.MAX_VALUE);
        assertThat(lease.isOver(Long.MAX_VALUE)).isFalse();
    }
}
