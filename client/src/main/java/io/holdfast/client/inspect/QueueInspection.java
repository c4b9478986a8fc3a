// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.inspect;

import io.holdfast.client.queue.QueueInfo;
import io.holdfast.client.queue.QueueOptions;
import java.util.List;

/** @deprecated Use {@link QueueInfo}. */
@Deprecated
public interface QueueInspection extends ObjectInspection {
    /** Returns {@link QueueInfo#options()}. */
    QueueOptions options();

    /** Returns {@link QueueInfo#state()}. */
    QueueInfo.State state();

    /** Returns {@link QueueInfo#size()}. */
    long size();

    /** Returns {@link QueueInfo#delivered()}. */
    long delivered();

    /** Returns {@link QueueInfo#unfinished()}. */
    long unfinished();

    /** Returns {@link QueueInfo#consumersTotal()}. */
    long consumersTotal();

    /** Returns {@link QueueInfo#consumers()}. */
    List<? extends Consumer> consumers();

    /** Returns {@link QueueInfo#getters()}. */
    WaiterList getters();

    /** Returns {@link QueueInfo#putters()}. */
    WaiterList putters();

    /** Returns {@link QueueInfo#joiners()}. */
    WaiterList joiners();

    /** @deprecated Use {@link QueueInfo.State}. */
    @Deprecated
    interface State {
        /** The constant {@link QueueInfo.State#OPEN}. */
        QueueInfo.State OPEN = QueueInfo.State.OPEN;

        /** The constant {@link QueueInfo.State#DRAINING}. */
        QueueInfo.State DRAINING = QueueInfo.State.DRAINING;

        /** The constant {@link QueueInfo.State#CLOSED}. */
        QueueInfo.State CLOSED = QueueInfo.State.CLOSED;

        /** Returns the name of the constant. */
        String name();

        /** Returns the position of the constant, from 0. */
        int ordinal();

        /** Returns all constants. */
        static QueueInfo.State[] values() {
            return QueueInfo.State.values();
        }

        /** Returns the constant with this name, or throws {@link IllegalArgumentException}. */
        static QueueInfo.State valueOf(String name) {
            return QueueInfo.State.valueOf(name);
        }
    }

    /** @deprecated Use {@link QueueInfo.Consumer}. */
    @Deprecated
    interface Consumer {
        /** Returns {@link QueueInfo.Consumer#owner()}. */
        OwnerInfo owner();

        /** Returns {@link QueueInfo.Consumer#deliveries()}. */
        long deliveries();
    }
}
