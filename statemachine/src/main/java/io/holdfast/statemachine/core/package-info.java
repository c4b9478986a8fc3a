// SPDX-License-Identifier: Apache-2.0
/**
 * Application of log entries, without the rules of any kind of object. Kinds implement {@link
 * io.holdfast.statemachine.core.KindMachine}, and use {@link io.holdfast.statemachine.core.ApplyContext}.
 *
 * <p>The kernel knows the tokens of locks, because they guard any command. Stored formats name kinds too: the numbers
 * of {@link io.holdfast.statemachine.core.Contents}, and the migration of the first release.
 */
@NullMarked
package io.holdfast.statemachine.core;

import org.jspecify.annotations.NullMarked;
