// SPDX-License-Identifier: Apache-2.0
/** Driver of one system that Holdfast is compared with. */
@NullMarked
package io.holdfast.bench.etcd;

import org.jspecify.annotations.NullMarked;
