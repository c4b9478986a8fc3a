// SPDX-License-Identifier: Apache-2.0

/**
 * Small programs that use Holdfast. {@code examples/run NAME} runs one of them. The first argument of each is the
 * address of a node; the default is the cluster of {@code bin/holdfast up}.
 */
package io.holdfast.examples;
