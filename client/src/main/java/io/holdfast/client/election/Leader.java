// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.election;

/**
 * The leader of an election at one point in time.
 *
 * @param <V> the type of the values of the candidates
 * @param value the value with which it has campaigned, or which it has proclaimed last
 * @param token the fencing token of its term
 * @param session the number of its session
 */
public record Leader<V>(V value, long token, long session) {}
