// SPDX-License-Identifier: Apache-2.0
/** Authentication of callers by certificate, password or token. */
@NullMarked
package io.holdfast.server.access;

import org.jspecify.annotations.NullMarked;
