// SPDX-License-Identifier: Apache-2.0
/**
 * Very many or very large requests of one client do not stop a cluster whose nodes have the default heap.
 */
@NullMarked
package io.holdfast.chaos.bounds;

import org.jspecify.annotations.NullMarked;
