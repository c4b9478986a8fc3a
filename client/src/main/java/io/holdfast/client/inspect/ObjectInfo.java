// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.inspect;

/**
 * State of a shared object at one point in time, as returned by {@code inspect}. Each kind of object has a record that
 * implements this interface.
 */
@SuppressWarnings("deprecation") // programs that use the former type still compile
public interface ObjectInfo extends ObjectInspection {
    /** Returns the identity of the object. */
    @Override
    ObjectIdentity object();

    /** @deprecated Use {@code object().id()}. */
    @Deprecated
    default long id() {
        return object().id();
    }

    /** @deprecated Use {@code object().name()}. */
    @Deprecated
    default String name() {
        return object().name();
    }

    /** @deprecated Use {@code object().kind()}. */
    @Deprecated
    default ObjectKind kind() {
        return object().kind();
    }

    /** @deprecated Use {@code object().createdRevision()}. */
    @Deprecated
    default long createdRevision() {
        return object().createdRevision();
    }
}
