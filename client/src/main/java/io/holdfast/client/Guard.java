// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client;

/** @deprecated Use {@link io.holdfast.client.object.Guard}. */
@Deprecated
public interface Guard {
    /** Returns {@link io.holdfast.client.object.Guard#lock()}. */
    long lock();

    /** Returns {@link io.holdfast.client.object.Guard#token()}. */
    long token();
}
