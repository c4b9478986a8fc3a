// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.inspect;

/** @deprecated Use {@link ObjectEntry}. */
@Deprecated
public interface NamedObject {
    /** Returns {@link ObjectEntry#name()}. */
    String name();

    /** Returns {@link ObjectEntry#id()}. */
    long id();

    /** Returns {@link ObjectEntry#kind()}. */
    ObjectKind kind();
}
