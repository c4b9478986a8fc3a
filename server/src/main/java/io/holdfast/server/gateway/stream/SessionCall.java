// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.stream;

import io.grpc.stub.StreamObserver;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.SessionId;
import io.holdfast.protocol.v1.ClientFrame;
import io.holdfast.protocol.v1.Hello;
import io.holdfast.server.gateway.log.LeaderTerm;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * Receives the frames of one client. The client sends Hello first, the gateway attaches its {@link SessionStream} to a
 * session, and then both sides send frames until one of them ends the stream.
 *
 * <p>A command takes this way to the log: {@link #onNext}, {@link RequestWindow}, {@link RequestRouter}, {@link
 * Batcher}. The transport delivers frames on one thread at a time.
 */
final class SessionCall implements StreamObserver<ClientFrame>, KeepAliveReceiver.Source {
    final SessionStream stream;

    private final StreamContext context;
    private final Semaphore unanswered = new Semaphore(KeepAliveReceiver.UNANSWERED);
    private boolean greeted;
    /** True if the client has sent requests, so that it has received Welcome. */
    private boolean confirmed;

    /** Set from an idle keep-alive until the next request. */
    private volatile @Nullable StreamRest rest;

    /** True while a check for a rest waits in the batcher. A stream has at most one. */
    private volatile boolean isChecking;

    SessionCall(StreamContext context, SessionStream stream) {
        this.context = context;
        this.stream = stream;
    }

    @Override
    public void onNext(ClientFrame frame) {
        if (isClosed()) {
            return; // the client sends the frame again over its next stream
        }
        if (frame.getSerializedSize() > Limits.FRAME_BYTES) {
            stream.refuse(
                    "The frame has " + frame.getSerializedSize() + " bytes; the limit is " + Limits.FRAME_BYTES
                            + ". Send fewer requests in one frame, or smaller values.",
                    false);
            return;
        }
        SessionId attached = stream.session();
        switch (frame.getFrameCase()) {
            case HELLO -> hello(frame.getHello());
            case REQUESTS, KEEP_ALIVE, CLOSE -> {
                if (attached == null) {
                    stream.refuse("Send Hello first, and wait for Welcome.", false);
                } else {
                    receive(attached, frame);
                }
            }
            case FRAME_NOT_SET ->
                stream.refuse(
                        "This version of the server does not support a frame. Use a client of a matching release.",
                        false);
        }
        context.flow.readOn(stream);
    }

    private void hello(Hello hello) {
        if (greeted) {
            stream.refuse("Send Hello only once over a stream.", false);
            return;
        }
        greeted = true;
        context.unopened.remove(stream);
        context.handshake.hello(stream, hello);
    }

    private void receive(SessionId attached, ClientFrame frame) {
        LeaderTerm term = context.leadership.current();
        if (term == null) {
            stream.notLeader(context.directory.hint());
        } else if (frame.hasRequests()) {
            if (!confirmed || rest != null) { // an earlier stream may also have begun a rest
                endRest(term, attached);
                confirmed = true;
                term.leases().confirm(attached);
            }
            frame.getRequests().getRequestsList().forEach(stream.window::add);
            stream.window.pump();
        } else if (frame.hasKeepAlive()) {
            StreamRest current = rest;
            if (frame.getKeepAlive().getIdle()) {
                requestRest(term, attached);
            } else if (current != null) {
                current.wanted(false);
            }
            context.keepAlives.arrived(
                    term, attached, this, frame.getKeepAlive().getNonce());
        } else {
            stream.window.closeSession();
        }
    }

    private void requestRest(LeaderTerm term, SessionId attached) {
        StreamRest current = rest;
        if (current == null) {
            current = new StreamRest(attached, term.leases());
            rest = current;
        }
        current.wanted(true);
        if (!isChecking && current.isCheckDue()) {
            isChecking = true;
            current.check(context.batcher, context.restsWithEntries, () -> isChecking = false);
        }
    }

    private void endRest(LeaderTerm term, SessionId attached) {
        StreamRest ended = rest;
        rest = null;
        if (ended != null) {
            ended.wanted(false);
        }
        term.leases().endRest(attached, System.nanoTime());
    }

    @Override
    public void onError(Throwable failure) {
        stream.clientEnded(false);
    }

    @Override
    public void onCompleted() {
        stream.clientEnded(true);
    }

    @Override
    public boolean isClosed() {
        return stream.isClosed();
    }

    @Override
    public boolean isPartOf(SessionStream other) {
        return stream.equals(other);
    }

    @Override
    public Semaphore unanswered() {
        return unanswered;
    }

    @Override
    public boolean isResting() {
        StreamRest current = rest;
        return current != null && current.continues();
    }

    @Override
    public void answer(long nonce) {
        StreamRest current = rest;
        stream.answerKeepAlive(nonce, current == null || isClosed() ? 0 : current.grant());
    }
}
