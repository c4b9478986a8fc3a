// SPDX-License-Identifier: Apache-2.0
/** Callers of the HTTP API, and the proxy that disturbs their requests. They share no code with the product. */
@NullMarked
package io.holdfast.chaos.http;

import org.jspecify.annotations.NullMarked;
