// SPDX-License-Identifier: Apache-2.0
/** Transactions, which change several objects at once. */
@NullMarked
package io.holdfast.client.transaction;

import org.jspecify.annotations.NullMarked;
