// SPDX-License-Identifier: Apache-2.0
/** The automatic configuration. It is not API. */
@NullMarked
package io.holdfast.spring.boot.internal;

import org.jspecify.annotations.NullMarked;
