// SPDX-License-Identifier: Apache-2.0
/** The state of watches, caches, candidacies, observers and registrations. */
@NullMarked
package io.holdfast.client.lifecycle;

import org.jspecify.annotations.NullMarked;
