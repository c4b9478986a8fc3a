// SPDX-License-Identifier: Apache-2.0
/** The hook for metrics and traces of a client. */
@NullMarked
package io.holdfast.client.observe;

import org.jspecify.annotations.NullMarked;
