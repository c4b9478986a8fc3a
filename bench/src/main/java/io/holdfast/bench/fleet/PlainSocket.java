// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.fleet;

import io.holdfast.protocol.plain.PlainFrames;
import io.holdfast.protocol.v1.ClientFrame;
import io.holdfast.protocol.v1.ServerFrame;
import io.holdfast.protocol.v1.SessionsGrpc;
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
    private static final byte[] START =
            new PlainFrames.Start(SessionsGrpc.getConnectMethod().getFullMethodName(), "").encode();

    final String address;
    final long begunAt = FleetClient.millis();

    private final FleetClient client;
    private final SocketChannel channel;
    private final ByteBuffer received = ByteBuffer.allocate(MAX_FRAME_BYTES);
    private boolean isAccepted;

    PlainSocket(Selector selector, String address, FleetClient client) throws IOException {
        this.address = address;
        this.client = client;
        int colon = address.lastIndexOf(':');
        channel = SocketChannel.open();
        channel.setOption(StandardSocketOptions.TCP_NODELAY, true).configureBlocking(false);
        boolean isConnected = channel.connect(
                new InetSocketAddress(address.substring(0, colon), Integer.parseInt(address.substring(colon + 1))));
        if (isConnected || channel.finishConnect()) { // on loopback, this saves a poll
            offer(selector);
        } else {
            channel.register(selector, SelectionKey.OP_CONNECT, this);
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
            socket.client.broken();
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
                client.received(this, ServerFrame.parseFrom(payload));
            } else if (type == PlainFrames.END) {
                throw new EOFException();
            } else if (!isAccepted) {
                isAccepted = true;
                write(PlainFrames.frame(PlainFrames.START, START));
                send(client.hello());
            }
        }
        if (!received.compact().hasRemaining()) {
            throw new IllegalStateException("a frame has more than " + MAX_FRAME_BYTES + " bytes");
        }
    }

    boolean isConnected() {
        return channel.isConnected();
    }

    void send(ClientFrame.Builder frame) throws IOException {
        write(PlainFrames.frame(frame.build()));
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
