// SPDX-License-Identifier: Apache-2.0
package io.holdfast.protocol.plain;

import static io.holdfast.protocol.plain.PlainFrames.HEADER_BYTES;

import com.google.protobuf.MessageLite;
import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.handler.codec.ByteToMessageDecoder;
import io.grpc.netty.shaded.io.netty.util.concurrent.Future;
import java.nio.ByteBuffer;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One end of a connection with plain frames, and the last handler of its pipeline. Any thread may send, and no method
 * blocks. The event loop encodes and decodes the frames, and calls the abstract methods.
 */
@SuppressWarnings("FutureReturnValueIgnored") // nobody waits for the end of the connection
public abstract class PlainConnection extends ChannelInboundHandlerAdapter {
    private record Frame(int bytes, Supplier<ByteBuffer> encoded) {}

    private final Channel channel;
    private final int readyBytes;

    /** Frames for the event loop. Senders bound them by {@link #isReady}. */
    private final Queue<Frame> queue = new ConcurrentLinkedQueue<>();

    private final AtomicLong unsentBytes = new AtomicLong();
    private final AtomicBoolean isWriteDue = new AtomicBoolean();
    private final Runnable write = this::write;

    /** Bytes of frames that are incomplete or not wanted yet. They grow as they arrive, whatever a header claims. */
    private @Nullable ByteBuf received;

    private boolean isDiscarding;

    /** @param readyBytes the number of unsent bytes from which the connection is not ready */
    protected PlainConnection(Channel channel, int readyBytes) {
        this.channel = channel;
        this.readyBytes = readyBytes;
    }

    /** Returns the maximum payload of the next frame, in bytes. */
    protected abstract int maxPayloadBytes();

    /** Returns whether the next frame may be delivered. After a pause, the subclass calls {@link #deliver}. */
    protected abstract boolean wantsFrame();

    protected abstract void frameReceived(byte type, byte[] payload);

    /** Handles the change of {@link #isReady} to true. */
    protected abstract void becameReady();

    /**
     * Handles a failure of the connection or of another abstract method. It may be called more than once.
     *
     * @param cause a {@link io.grpc.StatusRuntimeException} if the peer has violated the format
     */
    protected abstract void failed(Throwable cause);

    /** Handles the closing of the connection by either end. */
    protected abstract void closed();

    /** Returns whether few bytes wait for room in the socket's buffer. */
    public final boolean isReady() {
        return unsentBytes.get() < readyBytes;
    }

    /** Returns whether the socket has accepted all frames. */
    public final boolean hasSentAll() {
        return unsentBytes.get() == 0;
    }

    /** Sends a message. Its bytes must not change afterwards. */
    public final void send(MessageLite message) {
        add(new Frame(HEADER_BYTES + message.getSerializedSize(), () -> PlainFrames.frame(message)));
    }

    /** Sends the remaining bytes of a frame. They must not change afterwards. */
    public final void send(ByteBuffer frame) {
        add(new Frame(frame.remaining(), () -> frame));
    }

    private void add(Frame frame) {
        unsentBytes.addAndGet(frame.bytes());
        queue.add(frame);
        if (isWriteDue.compareAndSet(false, true)) {
            onEventLoop(write);
        }
    }

    /** Runs a task after the frames that this thread has sent. Drops it if the event loop has ended. */
    public final void onEventLoop(Runnable task) {
        try {
            channel.eventLoop().execute(task);
        } catch (RejectedExecutionException e) {
            queue.clear(); // the end of the loop has closed the connection
        }
    }

    private void write() {
        isWriteDue.set(false);
        try {
            for (Frame frame = queue.poll(); frame != null; frame = queue.poll()) {
                if (channel.isActive()) {
                    write(frame);
                }
            }
            channel.flush();
        } catch (Throwable e) { // for example, direct memory is full
            close(); // later frames must not follow a gap
            failed(e);
        }
    }

    private void write(Frame frame) {
        ByteBuffer encoded = frame.encoded().get();
        int bytes = frame.bytes(); // the listener must not keep the message
        channel.write(channel.alloc().ioBuffer(bytes).writeBytes(encoded))
                .addListener(result -> written(bytes, result));
    }

    private void written(int bytes, Future<?> result) {
        long left = unsentBytes.addAndGet(-bytes);
        if (!result.isSuccess()) {
            close();
            failed(result.cause());
        } else if (left < readyBytes && left + bytes >= readyBytes) {
            try {
                becameReady();
            } catch (Throwable e) {
                failed(e);
            }
        }
    }

    @Override
    public final void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf data = (ByteBuf) message;
        if (isDiscarding) {
            data.release();
        } else {
            received = received == null
                    ? data
                    : ByteToMessageDecoder.MERGE_CUMULATOR.cumulate(context.alloc(), received, data);
            deliver();
        }
    }

    /** Delivers the complete frames, while they are wanted. Only the event loop may call this method. */
    protected final void deliver() {
        try {
            while (received != null && wantsFrame() && hasFrame(received)) {
                byte type = received.readByte();
                byte[] payload = new byte[received.readInt()];
                received.readBytes(payload);
                if (!received.isReadable()) {
                    release();
                }
                frameReceived(type, payload);
            }
            if (received != null) {
                received.discardSomeReadBytes();
            }
        } catch (Throwable e) {
            discardInput();
            failed(e);
        }
    }

    private boolean hasFrame(ByteBuf bytes) {
        if (bytes.readableBytes() < HEADER_BYTES) {
            return false;
        }
        long length = bytes.getUnsignedInt(bytes.readerIndex() + 1);
        if (length > maxPayloadBytes()) {
            throw Status.RESOURCE_EXHAUSTED
                    .withDescription("The frame has " + length + " bytes; the limit is " + maxPayloadBytes() + ".")
                    .asRuntimeException();
        }
        return bytes.readableBytes() - HEADER_BYTES >= length;
    }

    /** Drops the bytes that have arrived, and all later ones. Only the event loop may call this method. */
    protected final void discardInput() {
        isDiscarding = true;
        release();
    }

    private void release() {
        if (received != null) {
            received.release();
            received = null;
        }
    }

    /** Closes the socket. This bypasses TLS, which would first wait until the peer reads. */
    public final void close() {
        ChannelHandlerContext first = channel.pipeline().firstContext();
        if (first != null) {
            first.close();
        }
    }

    @Override
    public final void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        discardInput();
        failed(cause);
    }

    @Override
    public final void channelInactive(ChannelHandlerContext context) {
        discardInput();
        closed();
    }
}
