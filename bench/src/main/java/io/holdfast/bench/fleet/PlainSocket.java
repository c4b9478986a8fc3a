// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.fleet;

import com.google.protobuf.MessageLite;
import io.grpc.Status;
import io.holdfast.protocol.plain.PlainFrames;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;

/** Connection of a {@link FleetClient}, with small plain frames. No method blocks. */
final class PlainSocket {
    private static final int MAX_FRAME_BYTES = 1 << 10;

    final String address;
    final long begunAt = FleetClient.millis();

    private final String method;
    private final Listener listener;
    private final SocketChannel channel;
    private final ByteBuffer received = ByteBuffer.allocate(MAX_FRAME_BYTES);
    private boolean isAccepted;

    /** Receives the events of a socket, on the thread of its selector. */
    interface Listener {
        /** Sends the first message of the stream. */
        void started(PlainSocket socket) throws IOException;

        void received(PlainSocket socket, byte[] message) throws IOException;

        /** Handles the last frame of the node. {@link #broken} follows. */
        default void ended(Status status) {}

        void broken();
    }

    /** @param method the full name of the stream's method */
    PlainSocket(Host host, String address, String method, Listener listener) throws IOException {
        this.address = address;
        this.method = method;
        this.listener = listener;
        int colon = address.lastIndexOf(':');
        channel = SocketChannel.open();
        channel.setOption(StandardSocketOptions.TCP_NODELAY, true)
                .bind(host.source())
                .configureBlocking(false);
        boolean isConnected = channel.connect(
                new InetSocketAddress(address.substring(0, colon), Integer.parseInt(address.substring(colon + 1))));
        if (isConnected || channel.finishConnect()) { // on loopback, this saves a poll
            offer(host.selector());
        } else {
            channel.register(host.selector(), SelectionKey.OP_CONNECT, this);
        }
    }

    private void offer(Selector selector) throws IOException {
        channel.register(selector, SelectionKey.OP_READ, this);
        write(PlainFrames.OFFER.asReadOnlyByteBuffer());
    }

    /** Handles a socket that is ready. */
    static void serve(SelectionKey key) {
        PlainSocket socket = (PlainSocket) key.attachment();
        try {
            if (socket.isConnected()) {
                socket.read();
            } else if (socket.channel.finishConnect()) {
                socket.offer(key.selector());
            }
        } catch (IOException e) {
            socket.listener.broken();
        }
    }

    private void read() throws IOException {
        if (channel.read(received) < 0) {
            throw new EOFException();
        }
        received.flip();
        while (channel.isOpen()
                && received.remaining() >= PlainFrames.HEADER_BYTES
                && received.remaining() - PlainFrames.HEADER_BYTES >= received.getInt(received.position() + 1)) {
            byte type = received.get();
            byte[] payload = new byte[received.getInt()];
            received.get(payload);
            if (type == PlainFrames.MESSAGE) {
                listener.received(this, payload);
            } else if (type == PlainFrames.END) {
                listener.ended(PlainFrames.decodeStatus(payload));
                throw new EOFException();
            } else if (!isAccepted) {
                isAccepted = true;
                write(PlainFrames.frame(PlainFrames.START, new PlainFrames.Start(method, "").encode()));
                listener.started(this);
            }
        }
        if (!received.compact().hasRemaining()) {
            throw new IllegalStateException("a frame has more than " + MAX_FRAME_BYTES + " bytes");
        }
    }

    boolean isConnected() {
        return channel.isConnected();
    }

    void send(MessageLite.Builder message) throws IOException {
        write(PlainFrames.frame(message.build()));
    }

    private void write(ByteBuffer bytes) throws IOException {
        channel.write(bytes);
        if (bytes.hasRemaining()) {
            throw new IOException("the node does not read");
        }
    }

    void close() {
        try {
            channel.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
