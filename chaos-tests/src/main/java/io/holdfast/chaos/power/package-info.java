// SPDX-License-Identifier: Apache-2.0
/** Power losses of all nodes under a heavy load of writes, and damage to synced data. */
@NullMarked
package io.holdfast.chaos.power;

import org.jspecify.annotations.NullMarked;
