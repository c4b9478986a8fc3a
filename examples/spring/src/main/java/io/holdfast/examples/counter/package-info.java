// SPDX-License-Identifier: Apache-2.0
/** An application whose instances are the members of their cluster. */
@NullMarked
package io.holdfast.examples.counter;

import org.jspecify.annotations.NullMarked;
