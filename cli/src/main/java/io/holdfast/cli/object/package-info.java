// SPDX-License-Identifier: Apache-2.0
/** Commands that read and change shared objects. */
@NullMarked
package io.holdfast.cli.object;

import org.jspecify.annotations.NullMarked;
