// SPDX-License-Identifier: Apache-2.0
/** Commands for certificates, users, roles, grants and tokens. */
@NullMarked
package io.holdfast.cli.security;

import org.jspecify.annotations.NullMarked;
