// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.fleet;

import io.grpc.Status;
import io.holdfast.protocol.v1.KeepAliveAnswer;
import io.holdfast.protocol.v1.SessionKeepAlive;
import io.holdfast.protocol.v1.SessionKey;
import io.holdfast.protocol.v1.SessionsGrpc;
import java.io.IOException;
import java.util.function.Consumer;

/** Second connection of a {@link FleetClient}. Times are in milliseconds. Only the thread of the selector uses it. */
final class KeepAliveSocket implements PlainSocket.Listener {
    /** Least pause of a real client after a limit has refused the stream. */
    private static final long REFUSED_PAUSE = 3_000;

    private final PlainSocket socket;
    private final SessionKey key;
    private final Consumer<KeepAliveAnswer> answers;
    private boolean isStarted;
    private boolean isClosed;
    private boolean hasAnswered;
    private long pausedUntil;
    private long silentFrom = FleetClient.millis();

    KeepAliveSocket(Host host, String address, SessionKey key, Consumer<KeepAliveAnswer> answers) throws IOException {
        this.key = key;
        this.answers = answers;
        this.socket =
                new PlainSocket(host, address, SessionsGrpc.getKeepAliveMethod().getFullMethodName(), this);
    }

    /** Returns whether an answer has followed the last keep-alive. */
    boolean hasAnswered() {
        return hasAnswered;
    }

    /** Returns whether a new connection is due, because this one has ended or has owed an answer for that time. */
    boolean hasFailed(long silence) {
        long now = FleetClient.millis();
        return isClosed ? now >= pausedUntil : !hasAnswered && now - silentFrom >= silence;
    }

    /** Sends a keep-alive, unless the stream has not started yet. */
    void send(long now) {
        silentFrom = hasAnswered ? now : silentFrom;
        hasAnswered = false;
        try {
            if (isStarted && !isClosed) {
                socket.send(SessionKeepAlive.newBuilder().setNonce(now));
            }
        } catch (IOException e) {
            close();
        }
    }

    @Override
    public void started(PlainSocket to) throws IOException {
        isStarted = true;
        to.send(SessionKeepAlive.newBuilder().setSession(key).setNonce(FleetClient.millis()));
    }

    @Override
    public void received(PlainSocket from, byte[] message) throws IOException {
        hasAnswered = true;
        answers.accept(KeepAliveAnswer.parseFrom(message));
    }

    @Override
    public void ended(Status status) {
        if (status.getCode() == Status.Code.RESOURCE_EXHAUSTED) {
            pausedUntil = FleetClient.millis() + REFUSED_PAUSE;
        }
    }

    @Override
    public void broken() {
        close();
    }

    void close() {
        isClosed = true;
        socket.close();
    }
}
