// SPDX-License-Identifier: Apache-2.0
/** Forms of text that nodes, the command line and the client read and write in the same way. Not an API. */
@NullMarked
package io.holdfast.protocol.text;

import org.jspecify.annotations.NullMarked;
