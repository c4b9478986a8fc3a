// SPDX-License-Identifier: Apache-2.0
/** Implementation of elections. */
@NullMarked
package io.holdfast.client.internal.election;

import org.jspecify.annotations.NullMarked;
