// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.codec;

import io.holdfast.client.lock.DeadlockPolicy;
import io.holdfast.client.lock.OnDeadlock;
import io.holdfast.client.object.Guard;

/** Lets codecs handle the deprecated types that programs declare, and whose names stored values contain. */
@SuppressWarnings("deprecation")
final class FormerTypes {
    private FormerTypes() {}

    /** Returns the record or enum that replaces a type, or the type itself. */
    static Class<?> current(Class<?> type) {
        if (type == OnDeadlock.class) {
            return DeadlockPolicy.class;
        }
        return type == io.holdfast.client.Guard.class ? Guard.class : type;
    }

    /** Returns whether the values of a type are shared objects. */
    static boolean isSharedObject(Class<?> type) {
        return io.holdfast.client.SharedObject.class.isAssignableFrom(type);
    }
}
