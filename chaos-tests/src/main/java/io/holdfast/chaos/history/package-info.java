// SPDX-License-Identifier: Apache-2.0
/** Records of calls and faults on disk, and their reader. */
@NullMarked
package io.holdfast.chaos.history;

import org.jspecify.annotations.NullMarked;
