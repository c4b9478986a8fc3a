// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.lock;

/** @deprecated Use {@link DeadlockPolicy}. */
@Deprecated
public interface OnDeadlock {
    /** The constant {@link DeadlockPolicy#REFUSE}. */
    DeadlockPolicy REFUSE = DeadlockPolicy.REFUSE;

    /** The constant {@link DeadlockPolicy#WAIT}. */
    DeadlockPolicy WAIT = DeadlockPolicy.WAIT;

    /** Returns the name of the constant. */
    String name();

    /** Returns the position of the constant, from 0. */
    int ordinal();

    /** Returns all constants. */
    static DeadlockPolicy[] values() {
        return DeadlockPolicy.values();
    }

    /** Returns the constant with this name, or throws {@link IllegalArgumentException}. */
    static DeadlockPolicy valueOf(String name) {
        return DeadlockPolicy.valueOf(name);
    }
}
