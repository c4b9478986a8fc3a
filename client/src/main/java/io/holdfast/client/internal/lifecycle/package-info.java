// SPDX-License-Identifier: Apache-2.0
/** Resumes or ends the long-lived parts of a client after a failure. */
@NullMarked
package io.holdfast.client.internal.lifecycle;

import org.jspecify.annotations.NullMarked;
