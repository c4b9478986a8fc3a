// SPDX-License-Identifier: Apache-2.0
/** Actions of the workload {@code mixed}, and the model that predicts their observations without the product. */
@NullMarked
package io.holdfast.chaos.model;

import org.jspecify.annotations.NullMarked;
