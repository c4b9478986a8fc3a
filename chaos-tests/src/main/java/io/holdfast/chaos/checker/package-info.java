// SPDX-License-Identifier: Apache-2.0
/** Rules for histories, one in each file. This package uses no class of the product. */
@NullMarked
package io.holdfast.chaos.checker;

import org.jspecify.annotations.NullMarked;
