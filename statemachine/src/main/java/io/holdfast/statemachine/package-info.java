// SPDX-License-Identifier: Apache-2.0
/**
 * State machine of all shared objects. It is deterministic: the same log entries produce the same state, byte for byte,
 * on every node. It uses no clock, randomness, thread or network.
 *
 * <p>Packages, from the top to the bottom; each depends only on those below it:
 * <ol>
 *   <li>this package: {@link io.holdfast.statemachine.Kernel}, and {@link io.holdfast.statemachine.Kinds}, which
 *     registers all kinds;
 *   <li>a package per kind of object, for example {@code lock}; they do not depend on each other;
 *   <li>{@code cells}: typed cells, which values and arrays share;
 *   <li>{@code core}: the application of one entry: its context, sessions, waiters, timers and references;
 *   <li>{@code usage}, {@code access} and {@code history}: quotas, rights, and the events for watches;
 *   <li>{@code values}: the value model;
 *   <li>{@code store}: typed tables in RocksDB; {@code rows} and {@code log}: the generated messages.
 * </ol>
 */
@NullMarked
package io.holdfast.statemachine;

import org.jspecify.annotations.NullMarked;
