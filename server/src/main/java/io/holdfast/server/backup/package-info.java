// SPDX-License-Identifier: Apache-2.0
/** The format of backup files. */
@NullMarked
package io.holdfast.server.backup;

import org.jspecify.annotations.NullMarked;
