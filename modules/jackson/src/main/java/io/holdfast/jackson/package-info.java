// SPDX-License-Identifier: Apache-2.0
/** Codec that stores values of any class as JSON with Jackson. This module is optional. */
@NullMarked
package io.holdfast.jackson;

import org.jspecify.annotations.NullMarked;
