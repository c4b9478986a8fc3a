// SPDX-License-Identifier: Apache-2.0
/** Lock registries for Spring Integration. A program adds version 6 or 7 itself. */
@NullMarked
package io.holdfast.spring.integration;

import org.jspecify.annotations.NullMarked;
