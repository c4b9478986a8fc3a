// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.inspect;

import io.holdfast.client.barrier.BarrierInfo;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** @deprecated Use {@link BarrierInfo}. */
@Deprecated
public interface BarrierInspection extends ObjectInspection {
    /** Returns {@link BarrierInfo#parties()}. */
    int parties();

    /** Returns {@link BarrierInfo#timeout()}. */
    @Nullable
    Duration timeout();

    /** Returns {@link BarrierInfo#broken()}. */
    boolean broken();

    /** Returns {@link BarrierInfo#cause()}. */
    String cause();

    /** Returns {@link BarrierInfo#culprit()}. */
    @Nullable
    OwnerInfo culprit();

    /** Returns {@link BarrierInfo#round()}. */
    long round();

    /** Returns {@link BarrierInfo#runner()}. */
    @Nullable
    OwnerInfo runner();

    /** Returns {@link BarrierInfo#waiters()}. */
    WaiterList waiters();
}
