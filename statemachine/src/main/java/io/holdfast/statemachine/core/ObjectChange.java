// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.core;

import io.holdfast.protocol.ObjectId;

/** Change of an object by a log entry. */
public record ObjectChange(ObjectId object, Type type) {
    /** Effect on the object. */
    public enum Type {
        CREATED,
        /**
         * A row of the object was written, maybe with the same content: its state, its contents, a waiter, its name or
         * its count of references.
         */
        WRITTEN,
        /** The object is gone. Later entries remove its contents and refuse its waiters without naming it again. */
        DELETED
    }
}
