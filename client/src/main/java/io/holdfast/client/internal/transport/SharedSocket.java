// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.transport;

import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioSocketChannel;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Socket that other threads than its event loop may write to. It is one of the JDK, which guards a write against a
 * concurrent close. With Netty's native sockets, such a write could reach a descriptor that was reused.
 */
final class SharedSocket extends NioSocketChannel {
    /**
     * Writes as many bytes as fit, past all handlers. It does not block, and ignores interrupts. After a failure, all
     * bytes remain, and the event loop reports the cause when it writes them.
     */
    void tryWrite(ByteBuffer bytes) {
        try {
            javaChannel().write(bytes);
        } catch (IOException e) {
            // See above.
        }
    }
}
