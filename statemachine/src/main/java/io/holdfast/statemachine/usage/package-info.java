// SPDX-License-Identifier: Apache-2.0
/** Usage of names and prefixes, which follows the changes of rows, and their quotas. */
@NullMarked
package io.holdfast.statemachine.usage;

import org.jspecify.annotations.NullMarked;
