// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.model;

import java.util.List;

/**
 * Command, or step of a transaction.
 *
 * @param choice the index of the key or of the resource; for a creation, also the variant of the object
 * @param id the value that it writes, or the request for the resource that it begins or ends
 */
public record Effect(Verb verb, int choice, Lifetime lifetime, long id) {
    /** Keys of the dict. */
    public static final List<String> KEYS = List.of("a/1", "b/1", "b/2", "a/2");

    /** Index of the key of registrations. */
    public static final int REGISTERED = KEYS.size() - 1;

    /** Prefix of the keys that one of the watches selects. */
    public static final String WATCHED = "a/";

    /** Number of resources. With two, one transaction or session can wake the waiters of several objects. */
    public static final int RESOURCES = 2;

    /** Operation of an effect. */
    public enum Verb {
        /** Creates the dict, which is sorted for the choice 1. */
        CREATE_DICT,
        PUT,
        PUT_IF_ABSENT,
        REPLACE,
        REMOVE,
        CLEAR,
        REGISTER,
        UNREGISTER,
        DELETE_DICT,
        EXPIRE_DICT,
        /** Creates a resource, with the {@link ResourceKind} of the choice. */
        CREATE_RESOURCE,
        /** Acquires the resource, which is free. */
        ACQUIRE,
        /** Begins to wait for the resource, which is held. */
        WAIT,
        CANCEL,
        RELEASE,
        FORCE_RELEASE,
        /** Leaves the hold to a timer: a lease, or the delay of a returned item. */
        EXPIRE_HOLD,
        DELETE_RESOURCE,
        EXPIRE_RESOURCE,
        /** Gives the list its only element, so that a read of that element stops throwing. */
        APPEND,
        POP,
        /** Writes an equal map to the value, in reverse order for the choice 1. */
        REORDER,
        /** Lets several threads acquire one key with asynchronous transactions. */
        RACE,
        /** Closes the guest. */
        END_SESSION
    }

    /** End of an entry or of a hold. A brief time passes within its action, and a long one outlasts the run. */
    public enum Lifetime {
        PERMANENT,
        LONG,
        BRIEF,
        BOUND,
        BOUND_LONG,
        BOUND_BRIEF;

        public boolean isBound() {
            return compareTo(BOUND) >= 0;
        }

        public boolean isBrief() {
            return this == BRIEF || this == BOUND_BRIEF;
        }

        public boolean isLong() {
            return this == LONG || this == BOUND_LONG;
        }
    }

    /** Returns the index of the resource. */
    public int slot() {
        return choice % RESOURCES;
    }

    public String key() {
        return KEYS.get(choice);
    }

    @Override
    public String toString() {
        return verb + " " + choice + " " + lifetime + " " + id;
    }
}
