// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.core;

import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.SessionId;
import io.holdfast.statemachine.rows.WaiterRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.Tables;

/**
 * Parked command.
 *
 * @param object the object that it waits for
 * @param ticket the revision of the command; it orders the waiters of the object
 * @param row as it was read
 */
public record Waiter(ObjectId object, long ticket, WaiterRow row) {
    /** Reason why a wait ends without a grant. */
    public enum End {
        TIMED_OUT,
        CANCELLED,
        SESSION_ENDED,

        /** The user has lost the right to the object. */
        DENIED
    }

    /** Returns the session of the command. */
    public SessionId session() {
        return new SessionId(row.getSession());
    }

    Key key() {
        return key(object, ticket);
    }

    static Key key(ObjectId object, long ticket) {
        return Tables.WAITERS.key(object.value(), ticket);
    }
}
