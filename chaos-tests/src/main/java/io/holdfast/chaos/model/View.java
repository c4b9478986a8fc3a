// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.model;

/** Observation after an action. The history has it as a note with this name, whose detail is the observed text. */
public enum View {
    /** Outcome of the action itself. */
    RESULT,
    /** Linearizable read of the dict and of the resources. */
    READ,
    /** Result of a function of {@code transact} whose first attempt has read before the action. */
    ATTEMPT,
    /** Holds whose fencing tokens the cluster accepts. */
    GUARD,
    /** Waits that have ended. */
    WAITER,
    /** Events of the dict in a watch of all names. A command or transaction has one batch. */
    DICT_WATCH,
    /** Events of the first resource in the same watch. */
    FIRST_WATCH,
    /** Events of the second resource. */
    SECOND_WATCH,
    /** Events in a listener for a prefix of the keys. */
    KEY_WATCH,
    /** Entries of a cache. */
    CACHE,
    /** Changes in a listener of the cache, sorted as texts. */
    CACHE_LISTENER;

    /** Returns the view with the events of a resource. */
    public static View watchOf(int slot) {
        return slot == 0 ? FIRST_WATCH : SECOND_WATCH;
    }
}
