// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.transport;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.ProtocolException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Connection between two nodes. A frame has a mark of four bytes, one byte for its type, four for the length of its
 * body, and the body.
 *
 * <p>One thread reads. Any thread may write, and close the connection.
 */
final class FrameSocket {
    /** "HFR1" in ASCII. */
    private static final int MARK = 0x48465231;

    /** Maximum length of a body. Ratis limits an entry to 4 MiB, and less than 1 MiB of entries precede it. */
    static final int MAX_BYTES = 6 << 20;

    private static final int BUFFER_BYTES = 64 << 10;

    private final DataInputStream in;
    private final DataOutputStream out;

    @SuppressWarnings("ArrayRecordComponent")
    record Frame(FrameType type, byte[] body) {}

    FrameSocket(Socket socket) throws IOException {

        this.in = new DataInputStream(new BufferedInputStream(socket.getInputStream(), BUFFER_BYTES));
        this.out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream(), BUFFER_BYTES));
    }

    /** Returns false if the socket times out before the next frame begins. The connection stays usable. */
    boolean awaitFrame() throws IOException {
        in.mark(1);
        try {
            in.readByte();
            return true;
        } catch (SocketTimeoutException e) {
            return false;
        } finally {
            in.reset();
        }
    }

    /** Waits for the next frame. After an exception, the connection must be closed. */
    Frame read() throws IOException {
        if (in.readInt() != MARK) {
            throw new ProtocolException(
                    "the other side does not use the Raft protocol of Holdfast; check the addresses");
        }
        FrameType type = FrameType.of(in.readUnsignedByte());
        int length = in.readInt();
        if (length < 0 || length > MAX_BYTES) {
            throw new ProtocolException(
                    "the frame has " + Integer.toUnsignedString(length) + " bytes; the limit is " + MAX_BYTES);
        }
        // The array grows with the bytes that arrive, so a header alone takes little memory.
        byte[] body = new byte[Math.min(length, BUFFER_BYTES)];
        in.readFully(body);
        while (body.length < length) {
            int read = body.length;
            body = Arrays.copyOf(body, Math.min(length, 32 * read));
            in.readFully(body, read, body.length - read);
        }
        return new Frame(type, body);
    }

    /** Sends a frame. Blocks while the buffer of the socket is full. */
    synchronized void write(FrameType type, byte[] body) throws IOException {
        out.writeInt(MARK);
        out.writeByte(type.code);
        out.writeInt(body.length);
        out.write(body);
        out.flush();
    }

    /** Closes a socket. Threads that read or write it fail. */
    static void close(@Nullable Closeable socket) {
        try {
            if (socket != null) {
                socket.close();
            }
        } catch (IOException e) {
            // The descriptor is released in any case.
        }
    }
}
