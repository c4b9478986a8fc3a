// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client;

import io.holdfast.client.inspect.ObjectInspection;

/** @deprecated Use {@link io.holdfast.client.object.SharedObject}. */
@Deprecated
public interface SharedObject {
    /** Returns {@link io.holdfast.client.object.SharedObject#id()}. */
    long id();

    /** Returns {@link io.holdfast.client.object.SharedObject#name()}. */
    String name();

    /** Returns {@link io.holdfast.client.object.SharedObject#inspect()}. */
    ObjectInspection inspect();
}
