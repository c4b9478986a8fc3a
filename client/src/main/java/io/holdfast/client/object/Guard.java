// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.object;

/**
 * A condition on a command: the command takes effect only while {@code token} is the current fencing token of the lock.
 *
 * <p>A guard consists of two numbers, so it can be sent to another process that works on behalf of the lock's holder.
 * Both numbers are valid only in the cluster of the lock ({@link SharedObject#clusterId()}); this class does not check
 * that. The client sends it as the protocol message of the same name.
 *
 * @param lock the id of the lock, {@link SharedObject#id()}; the lock of a key has an id that only its guards contain
 * @param token the fencing token of one grant of the lock
 */
@SuppressWarnings("deprecation") // programs that use the former type still compile
public record Guard(long lock, long token) implements io.holdfast.client.Guard {}
