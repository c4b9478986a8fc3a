// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.transport;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.PooledByteBufAllocator;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;

/**
 * Allocator for plain frames, which only event loops use. It has one arena of each kind, chunks of 256 KiB, and no
 * caches in threads.
 */
final class PlainBuffers extends PooledByteBufAllocator {
    /** Size up to which a new array costs less than a buffer of the pool. */
    private static final int SMALL_BYTES = 1 << 10;

    /** After small results, Netty asks for 64 bytes. A notice would then need several reads. */
    private static final int LEAST_BYTES = 256;

    PlainBuffers() {
        super(true, 1, 1, 8 << 10, 5, 0, 0, false);
    }

    /** Returns a buffer for one read or write. A small one cannot grow, so a longer frame moves to the pool. */
    @Override
    public ByteBuf ioBuffer(int bytes) {
        return bytes <= SMALL_BYTES
                ? Unpooled.wrappedBuffer(new byte[Math.max(bytes, LEAST_BYTES)]).clear()
                : super.ioBuffer(bytes);
    }
}
