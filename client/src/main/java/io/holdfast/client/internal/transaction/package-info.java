// SPDX-License-Identifier: Apache-2.0
/** Implementation of transactions and of their steps. */
@NullMarked
package io.holdfast.client.internal.transaction;

import org.jspecify.annotations.NullMarked;
