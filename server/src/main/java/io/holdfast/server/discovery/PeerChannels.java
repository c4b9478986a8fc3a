// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.discovery;

import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.holdfast.server.config.Endpoint;
import java.util.HashMap;
import java.util.Map;

/** Channels to the client ports of other nodes, one for each name. Safe for any thread. */
final class PeerChannels implements AutoCloseable {
    private record Open(Endpoint address, ManagedChannel channel) {}

    private final Map<String, Open> channels = new HashMap<>();
    private boolean closed;

    /** Returns a channel that connects without a back-off. Its calls fail if these channels are closed. */
    synchronized ManagedChannel to(String node, Endpoint address) {
        Open open = channels.get(node);
        if (open == null || !open.address().equals(address)) {
            if (open != null) {
                open.channel().shutdownNow();
            }
            open = new Open(
                    address,
                    NettyChannelBuilder.forAddress(address.host(), address.port())
                            .usePlaintext()
                            .build());
            channels.put(node, open);
        }
        open.channel().resetConnectBackoff();
        return closed ? open.channel().shutdownNow() : open.channel();
    }

    @Override
    public synchronized void close() {
        closed = true;
        channels.values().forEach(open -> open.channel().shutdownNow());
    }
}
