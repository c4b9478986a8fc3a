// SPDX-License-Identifier: Apache-2.0
/** The application of the page on Spring. */
@NullMarked
package io.holdfast.examples.spring;

import org.jspecify.annotations.NullMarked;
