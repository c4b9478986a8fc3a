// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.command;

import io.holdfast.client.internal.session.Completion;
import io.holdfast.client.internal.session.Session;

/**
 * Updates the client's record of what it holds, when the result of a command arrives.
 *
 * <p>Callers and callbacks read results in any order. A recorder runs before them, in the order of arrival, which is
 * the order in the cluster. The exception is a reconnect: the outcomes that the client requests again arrive in the
 * order of their commands, and newer outcomes can overtake them.
 */
@FunctionalInterface
public interface Recorder {
    /** Records a result of any sort. Usually runs on the transport's thread, so it must not block. */
    void record(Completion completion, Session session);
}
