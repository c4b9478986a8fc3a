// SPDX-License-Identifier: Apache-2.0
/** Audit log: administrative actions and refused requests. */
@NullMarked
package io.holdfast.server.audit;

import org.jspecify.annotations.NullMarked;
