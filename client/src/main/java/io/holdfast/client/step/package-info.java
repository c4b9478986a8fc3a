// SPDX-License-Identifier: Apache-2.0
/** Steps and conditions of transactions, which the method {@code step()} of a shared object creates. */
@NullMarked
package io.holdfast.client.step;

import org.jspecify.annotations.NullMarked;
