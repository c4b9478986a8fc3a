// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.step;

/** A condition of a transaction. A {@link Read} creates it. It is immutable. */
public interface Precondition {}
