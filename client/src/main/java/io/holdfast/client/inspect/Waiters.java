// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.inspect;

import java.time.Duration;
import java.util.List;

/** @deprecated Use {@link WaiterList}. */
@Deprecated
public interface Waiters {
    /** Returns {@link WaiterList#total()}. */
    long total();

    /** Returns {@link WaiterList#first()}. */
    List<? extends Waiter> first();

    /** @deprecated Use {@link WaiterList.Waiter}. */
    @Deprecated
    interface Waiter {
        /** Returns {@link WaiterList.Waiter#owner()}. */
        OwnerInfo owner();

        /** Returns {@link WaiterList.Waiter#sequence()}. */
        long sequence();

        /** Returns {@link WaiterList.Waiter#waited()}. */
        Duration waited();

        /** Returns {@link WaiterList.Waiter#permits()}. */
        long permits();
    }
}
