// SPDX-License-Identifier: Apache-2.0
/** Load generator. The same code runs in the client process of each compared system. */
@NullMarked
package io.holdfast.bench.driver;

import org.jspecify.annotations.NullMarked;
