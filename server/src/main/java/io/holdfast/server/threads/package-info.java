// SPDX-License-Identifier: Apache-2.0
/** Creation of the threads and pools of a node. */
@NullMarked
package io.holdfast.server.threads;

import org.jspecify.annotations.NullMarked;
