// SPDX-License-Identifier: Apache-2.0
/** Driver of one system that Holdfast is compared with. */
@NullMarked
package io.holdfast.bench.redis;

import org.jspecify.annotations.NullMarked;
