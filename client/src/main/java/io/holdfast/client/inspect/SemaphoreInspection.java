// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.inspect;

import io.holdfast.client.semaphore.SemaphoreInfo;
import java.util.List;

/** @deprecated Use {@link SemaphoreInfo}. */
@Deprecated
public interface SemaphoreInspection extends ObjectInspection {
    /** Returns {@link SemaphoreInfo#initial()}. */
    int initial();

    /** Returns {@link SemaphoreInfo#bounded()}. */
    boolean bounded();

    /** Returns {@link SemaphoreInfo#owned()}. */
    boolean owned();

    /** Returns {@link SemaphoreInfo#available()}. */
    int available();

    /** Returns {@link SemaphoreInfo#holdersTotal()}. */
    long holdersTotal();

    /** Returns {@link SemaphoreInfo#holders()}. */
    List<? extends Holder> holders();

    /** Returns {@link SemaphoreInfo#waiters()}. */
    WaiterList waiters();

    /** @deprecated Use {@link SemaphoreInfo.Holder}. */
    @Deprecated
    interface Holder {
        /** Returns {@link SemaphoreInfo.Holder#owner()}. */
        OwnerInfo owner();

        /** Returns {@link SemaphoreInfo.Holder#permits()}. */
        long permits();
    }
}
