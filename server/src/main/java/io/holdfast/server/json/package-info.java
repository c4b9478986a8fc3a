// SPDX-License-Identifier: Apache-2.0
/** The mapping between values and JSON, for the console and the command line. */
@NullMarked
package io.holdfast.server.json;

import org.jspecify.annotations.NullMarked;
