// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.plain;

import com.google.protobuf.MessageLite;
import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.handler.codec.DecoderException;
import io.holdfast.protocol.plain.PlainConnection;
import io.holdfast.protocol.plain.PlainFrames;
import java.io.IOException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * The node's end of a connection with plain frames, and its one call. It stops reading while the call has requested no
 * message, so TCP slows the client down. Any thread may use the call; the event loop calls its listener.
 */
final class ServedConnection extends PlainConnection {
    /** The same as in gRPC, which the limits of unsent results assume. */
    static final int READY_BYTES = 32 << 10;

    /**
     * Time between pings while the node does not read. The end of a killed client waits behind its unread data, but its
     * kernel answers a ping with a reset.
     */
    static final long PING_MILLIS = 100;

    /** Time in which a client should close after the status. Closing first could reset the last frames. */
    static final long LINGER_MILLIS = 5_000;

    private final Channel channel;
    private final PlainService service;
    private final AtomicBoolean isEnded = new AtomicBoolean();
    private volatile boolean isCancelled;

    // Only the event loop uses the following fields.
    private @Nullable Call<?, ?> call;
    private long requested;
    private boolean isReported;

    /** The pings during a pause, or the end of the lingering. */
    private @Nullable Future<?> timer;

    ServedConnection(Channel channel, PlainService service) {
        super(channel, READY_BYTES);
        this.channel = channel;
        this.service = service;
    }

    /** Accepts the offer of the client. */
    void begin() {
        channel.pipeline().addLast(this);
        ping();
    }

    private void ping() {
        if (hasSentAll()) {
            send(PlainFrames.frame(PlainFrames.PING, new byte[0]));
        }
    }

    @Override
    protected int maxPayloadBytes() {
        return call == null ? service.maxStartBytes : service.maxMessageBytes;
    }

    @Override
    protected boolean wantsFrame() {
        return !isEnded.get() && (call == null || requested > 0);
    }

    @Override
    protected void frameReceived(byte type, byte[] payload) {
        if (call == null && type == PlainFrames.START) {
            start(PlainFrames.Start.decode(payload));
        } else if (call != null && type == PlainFrames.MESSAGE) {
            requested--;
            call.deliver(payload);
        } else {
            throw Status.INVALID_ARGUMENT
                    .withDescription("A frame has the type " + type + ". Send one frame S, and then only frames M.")
                    .asRuntimeException();
        }
        if (requested == 0 && !isEnded.get()) {
            channel.config().setAutoRead(false);
            timer = channel.eventLoop()
                    .scheduleWithFixedDelay(this::ping, PING_MILLIS, PING_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private void start(PlainFrames.Start start) {
        ServerMethodDefinition<?, ?> method = service.method(start);
        if (method == null) {
            throw Status.UNIMPLEMENTED
                    .withDescription("Plain frames carry only the streams of a session. Use gRPC for this method.")
                    .asRuntimeException();
        }
        Call<?, ?> begun = new Call<>(method);
        call = begun;
        begun.start(PlainService.headers(start));
    }

    private void addRequests(int messages) {
        requested += messages;
        if (timer != null && !isEnded.get()) {
            resume();
            onEventLoop(this::deliver); // the caller may hold locks that the listener needs
        }
    }

    private void resume() {
        if (timer != null) {
            timer.cancel(false);
            timer = null;
        }
        channel.config().setAutoRead(true);
    }

    @Override
    protected void becameReady() {
        if (call != null && !isEnded.get()) {
            call.listener.onReady();
        }
    }

    private void end(Status status) {
        if (isEnded.compareAndSet(false, true)) {
            send(PlainFrames.frame(PlainFrames.END, PlainFrames.encodeStatus(status)));
            onEventLoop(this::linger);
        }
    }

    private void linger() {
        discardInput();
        if (channel.isActive()) {
            resume();
            timer = channel.eventLoop().schedule(this::close, LINGER_MILLIS, TimeUnit.MILLISECONDS);
        }
        report();
    }

    @Override
    protected void failed(Throwable cause) {
        if (cause instanceof StatusRuntimeException violation) {
            isCancelled = true;
            end(violation.getStatus());
        } else {
            close();
            if (!(cause instanceof IOException || cause instanceof DecoderException)) { // those of the network and TLS
                service.failures.accept(cause);
            }
        }
    }

    @Override
    protected void closed() {
        if (!isEnded.getAndSet(true)) {
            isCancelled = true;
        }
        if (timer != null) {
            timer.cancel(false);
        }
        report();
    }

    /** Passes the end to the listener, once. */
    private void report() {
        if (call != null && !isReported) {
            isReported = true;
            if (isCancelled) {
                call.listener.onCancel();
            } else {
                call.listener.onComplete();
            }
        }
    }

    private final class Call<Q, R> extends ServerCall<Q, R> {
        private final ServerMethodDefinition<Q, R> method;
        private Listener<Q> listener = new Listener<>() {};

        Call(ServerMethodDefinition<Q, R> method) {
            this.method = method;
        }

        void start(Metadata headers) {
            listener = method.getServerCallHandler().startCall(this, headers);
            becameReady();
        }

        void deliver(byte[] payload) {
            listener.onMessage(PlainFrames.parse(getMethodDescriptor().getRequestMarshaller(), payload));
        }

        @Override
        public void request(int messages) {
            if (channel.eventLoop().inEventLoop()) {
                addRequests(messages);
            } else {
                onEventLoop(() -> addRequests(messages));
            }
        }

        @Override
        public void sendHeaders(Metadata headers) {}

        @Override
        public void sendMessage(R message) {
            if (!isEnded.get()) {
                send((MessageLite) message);
            }
        }

        @Override
        public boolean isReady() {
            return !isEnded.get() && ServedConnection.this.isReady();
        }

        @Override
        public void close(Status status, Metadata trailers) {
            end(status);
        }

        @Override
        public boolean isCancelled() {
            return isCancelled;
        }

        @Override
        public Attributes getAttributes() {
            return Attributes.newBuilder()
                    .set(Grpc.TRANSPORT_ATTR_REMOTE_ADDR, channel.remoteAddress())
                    .build();
        }

        @Override
        public MethodDescriptor<Q, R> getMethodDescriptor() {
            return method.getMethodDescriptor();
        }
    }
}
