// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.warmup;

import io.holdfast.protocol.v1.ClientFrame;
import io.holdfast.protocol.v1.ServerFrame;
import java.io.Closeable;
import java.io.IOException;

/** Stream of a scratch session, over one of the two transports. One thread uses it. */
interface ScratchStream extends Closeable {
    /** Longest wait for a frame. */
    int PATIENCE_MILLIS = 5_000;

    /** Sends a frame, at the latest with the next {@link #receive}. */
    void send(ClientFrame frame) throws IOException;

    /** Blocks until the next frame arrives. Throws {@link IOException} if the stream ends or is too slow. */
    ServerFrame receive() throws IOException, InterruptedException;
}
