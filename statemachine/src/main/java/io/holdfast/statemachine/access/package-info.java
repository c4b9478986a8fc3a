// SPDX-License-Identifier: Apache-2.0
/** Users, roles and grants, and the rights that commands and queries need. */
@NullMarked
package io.holdfast.statemachine.access;

import org.jspecify.annotations.NullMarked;
