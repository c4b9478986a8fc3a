// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.inspect;

import io.holdfast.client.lock.DeadlockPolicy;
import io.holdfast.client.lock.LockInfo;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** @deprecated Use {@link LockInfo}. */
@Deprecated
public interface LockInspection extends ObjectInspection {
    /** Returns {@link LockInfo#owned()}. */
    boolean owned();

    /** Returns {@link LockInfo#lockDelay()}. */
    Duration lockDelay();

    /** Returns {@link LockInfo#onDeadlock()}. */
    DeadlockPolicy onDeadlock();

    /** Returns {@link LockInfo#held()}. */
    boolean held();

    /** Returns {@link LockInfo#holder()}. */
    @Nullable
    OwnerInfo holder();

    /** Returns {@link LockInfo#token()}. */
    long token();

    /** Returns {@link LockInfo#holdCount()}. */
    int holdCount();

    /** Returns {@link LockInfo#heldFor()}. */
    Duration heldFor();

    /** Returns {@link LockInfo#closedFor()}. */
    Duration closedFor();

    /** Returns {@link LockInfo#waiters()}. */
    WaiterList waiters();
}
