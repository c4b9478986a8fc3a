// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.access;

/**
 * Origin of a command or query.
 *
 * @param user the id of its user; 0 if it has none
 * @param session the id of its session; 0 if it has none
 */
public record Caller(long user, long session) {
    /** The node itself, which has all rights. */
    public static final Caller NODE = new Caller(-1, 0);
}
