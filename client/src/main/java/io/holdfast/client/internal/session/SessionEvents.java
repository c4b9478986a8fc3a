// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.session;

import io.grpc.Status;
import io.holdfast.client.internal.transport.Channels;
import io.holdfast.protocol.v1.KeepAliveAnswer;
import io.holdfast.protocol.v1.NotLeader;
import io.holdfast.protocol.v1.Notice;
import io.holdfast.protocol.v1.Results;
import io.holdfast.protocol.v1.SessionEnded;
import io.holdfast.protocol.v1.StreamRefused;
import io.holdfast.protocol.v1.Welcome;

/**
 * Passes the events of connections to the session thread. Results, answers to keep-alives and the readiness of the
 * transport are handled on the transport's thread instead, because they must not wait.
 */
final class SessionEvents implements Connection.Events {
    private final SessionKeeper keeper;
    private final SessionThread thread;
    private final Channels channels;

    SessionEvents(SessionKeeper keeper, SessionThread thread, Channels channels) {
        this.keeper = keeper;
        this.thread = thread;
        this.channels = channels;
    }

    @Override
    public void results(Connection from, Results results) {
        from.session().complete(results, channels::afterSending);
    }

    @Override
    public void keepAliveAnswered(Connection from, KeepAliveAnswer answer) {
        from.session().keepAliveAnswered(answer);
        keeper.monitor().answered(answer);
    }

    @Override
    public void ready(Connection from) {
        from.session().transportReady();
    }

    /** Ignores the event if the client has given up the connection meanwhile. */
    private void postIfCurrent(Connection from, Runnable task) {
        thread.post(() -> {
            if (keeper.search().isCurrent(from)) {
                task.run();
            }
        });
    }

    @Override
    public void welcome(Connection from, Welcome welcome) {
        thread.post(() -> keeper.welcome(from, welcome));
    }

    @Override
    public void notice(Connection from, Notice notice) {
        postIfCurrent(from, () -> keeper.notice(from, notice));
    }

    @Override
    public void notLeader(Connection from, NotLeader notLeader) {
        postIfCurrent(from, () -> keeper.search().notLeader(from, notLeader));
    }

    @Override
    public void sessionEnded(Connection from, SessionEnded.Reason reason) {
        postIfCurrent(from, () -> keeper.sessionEnded(reason));
    }

    @Override
    public void refused(Connection from, StreamRefused refused) {
        postIfCurrent(from, () -> keeper.refused(from, refused));
    }

    @Override
    public void broken(Connection from, Status status) {
        postIfCurrent(from, () -> keeper.broken(from, status));
    }
}
