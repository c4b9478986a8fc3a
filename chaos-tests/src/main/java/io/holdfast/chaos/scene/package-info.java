// SPDX-License-Identifier: Apache-2.0
/** Clients and observers of the workload {@code mixed}, which use only the public API. */
@NullMarked
package io.holdfast.chaos.scene;

import org.jspecify.annotations.NullMarked;
