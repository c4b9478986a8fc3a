// SPDX-License-Identifier: Apache-2.0
/** Leader election: one client at a time leads, and publishes a value. */
@NullMarked
package io.holdfast.client.election;

import org.jspecify.annotations.NullMarked;
