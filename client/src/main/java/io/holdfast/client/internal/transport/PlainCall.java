// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.transport;

import com.google.protobuf.MessageLite;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandler;
import io.holdfast.protocol.plain.PlainConnection;
import io.holdfast.protocol.plain.PlainFrames;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Stream over a connection whose node has accepted plain frames. It delivers each message as it arrives, whatever the
 * listener has requested. The event loop must start it, and calls the listener. One thread at a time may send.
 */
final class PlainCall<Q, R> extends ClientCall<Q, R> {
    /** The default of gRPC. */
    private static final int READY_BYTES = 32 << 10;

    /** Largest message that its sender writes itself. The JDK keeps a direct buffer of that size for each thread. */
    private static final int SMALL_BYTES = 4 << 10;

    private final SharedSocket socket;
    private final boolean hasTls;
    private final MethodDescriptor<Q, R> method;
    private final String authorization;
    private final Frames frames;

    /** Null before the start and after the end. */
    private @Nullable Listener<R> listener;

    /** @param authorization the value of that header; empty without credentials */
    PlainCall(SharedSocket socket, MethodDescriptor<Q, R> method, CallOptions options, String authorization) {
        this.socket = socket;
        this.hasTls = socket.pipeline().get(SslHandler.class) != null;
        this.method = method;
        this.authorization = authorization;
        this.frames = new Frames(socket, Objects.requireNonNullElse(options.getOnReadyThreshold(), READY_BYTES));
    }

    @Override
    public void start(Listener<R> responses, Metadata headers) {
        listener = responses;
        socket.pipeline().addLast(frames);
        PlainFrames.Start start = new PlainFrames.Start(method.getFullMethodName(), authorization);
        send(PlainFrames.frame(PlainFrames.START, start.encode()));
    }

    @Override
    public void request(int messages) {}

    @Override
    public boolean isReady() {
        return frames.isReady();
    }

    @Override
    public void sendMessage(Q message) {
        MessageLite body = (MessageLite) message;
        if (body.getSerializedSize() <= SMALL_BYTES) {
            send(PlainFrames.frame(body));
        } else {
            frames.send(body);
        }
    }

    /** Writes from this thread if no earlier frame waits. That saves a wake-up of the event loop. */
    private void send(ByteBuffer frame) {
        if (!hasTls && frames.hasSentAll()) {
            socket.tryWrite(frame);
        }
        if (frame.hasRemaining()) {
            frames.send(frame);
        }
    }

    @Override
    public void halfClose() {
        throw new UnsupportedOperationException("The streams of a session end with cancel.");
    }

    @Override
    public void cancel(@Nullable String why, @Nullable Throwable cause) {
        frames.onEventLoop(
                () -> frames.end(Status.CANCELLED.withDescription(why).withCause(cause)));
    }

    private final class Frames extends PlainConnection {
        Frames(Channel socket, int readyBytes) {
            super(socket, readyBytes);
        }

        @Override
        protected int maxPayloadBytes() {
            return NettyChannels.MOST_INBOUND_BYTES;
        }

        @Override
        protected boolean wantsFrame() {
            return true;
        }

        @Override
        protected void frameReceived(byte type, byte[] payload) {
            if (type == PlainFrames.MESSAGE && listener != null) {
                listener.onMessage(PlainFrames.parse(method.getResponseMarshaller(), payload));
            } else if (type == PlainFrames.END) {
                end(PlainFrames.decodeStatus(payload));
            }
        }

        @Override
        protected void becameReady() {
            if (listener != null) {
                listener.onReady();
            }
        }

        @Override
        protected void failed(Throwable cause) {
            end(cause instanceof StatusRuntimeException known ? known.getStatus() : ConnectFailure.statusOf(cause));
        }

        @Override
        protected void closed() {
            end(Status.UNAVAILABLE.withDescription("The other end closed the connection"));
        }

        void end(Status status) {
            Listener<R> ended = listener;
            listener = null;
            discardInput();
            close();
            if (ended != null) {
                ended.onClose(status, new Metadata());
            }
        }
    }
}
