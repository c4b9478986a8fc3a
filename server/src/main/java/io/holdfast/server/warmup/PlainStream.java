// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.warmup;

import io.holdfast.protocol.plain.PlainFrames;
import io.holdfast.protocol.v1.ClientFrame;
import io.holdfast.protocol.v1.ServerFrame;
import io.holdfast.protocol.v1.SessionsGrpc;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;

/** Stream of plain frames over a blocking socket. It closes the socket. */
final class PlainStream implements ScratchStream {
    private final Socket socket;
    private final DataInputStream in;

    /** Joins frames, because a write to the socket costs more than the path of a frame. */
    private final BufferedOutputStream out;

    /** Begins the call at once, because a scratch node accepts each offer. */
    PlainStream(Socket socket) throws IOException {
        this.socket = socket;
        try {
            socket.setSoTimeout(PATIENCE_MILLIS);
            socket.setTcpNoDelay(true);
            this.in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
            this.out = new BufferedOutputStream(socket.getOutputStream());
            out.write(PlainFrames.OFFER.toByteArray());
            String method = SessionsGrpc.getConnectMethod().getFullMethodName();
            send(PlainFrames.frame(PlainFrames.START, new PlainFrames.Start(method, "").encode()));
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    @Override
    public void send(ClientFrame frame) throws IOException {
        send(PlainFrames.frame(frame));
    }

    private void send(ByteBuffer frame) throws IOException {
        out.write(frame.array(), frame.arrayOffset(), frame.limit());
    }

    @Override
    public ServerFrame receive() throws IOException {
        out.flush();
        byte type;
        byte[] payload;
        do {
            type = in.readByte();
            payload = in.readNBytes(in.readInt());
        } while (type == PlainFrames.PING); // the node pings only while it has no room for requests
        if (type != PlainFrames.MESSAGE) {
            throw new IOException("the stream has ended");
        }
        return ServerFrame.parseFrom(payload);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
