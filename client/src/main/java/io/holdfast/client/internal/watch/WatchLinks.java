// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.watch;

import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.holdfast.client.internal.transport.Channels;
import io.holdfast.client.internal.transport.Route;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The connections that the watches of a client share. This class belongs to the control thread of {@link Watches}. */
final class WatchLinks {
    /** Calls on one connection. A node accepts more; gRPC would let those above its limit wait. */
    private static final int MOST_CALLS = 900;

    private static final int IDLE_TICKS = Watches.ticksOf(10);

    private final Supplier<Channels> factory;
    private final List<Link> links = new ArrayList<>();
    private @Nullable Channels channels;

    /** A connection to a node. */
    static final class Link {
        final Route route;
        final ManagedChannel channel;

        /** Ticks since the last message of any call. The thread of the transport resets it. */
        final AtomicInteger quietTicks = new AtomicInteger();

        private int calls;
        private boolean hasFailed;

        private Link(Route route, ManagedChannel channel) {
            this.route = route;
            this.channel = channel;
        }

        /** Returns whether a node has answered the handshake. */
        boolean isConnected() {
            return channel.getState(false) == ConnectivityState.READY;
        }
    }

    /** @param factory creates the transport when the first watch starts */
    WatchLinks(Supplier<Channels> factory) {
        this.factory = factory;
    }

    /**
     * Returns a connection for one more call.
     *
     * @throws IllegalArgumentException if an address of the route is invalid
     */
    Link acquire(Route route) {
        Link link = links.stream()
                .filter(each -> each.route.equals(route) && !each.hasFailed && each.calls < MOST_CALLS)
                .findFirst()
                .orElseGet(() -> open(route));
        link.calls++;
        return link;
    }

    private Link open(Route route) {
        if (channels == null) {
            channels = factory.get();
        }
        Link link = new Link(route, channels.open(route));
        links.add(link);
        return link;
    }

    /**
     * Records the end of a call.
     *
     * @param hasFailed whether new calls need a new channel, because this one would delay them by its own backoff
     */
    void release(Link link, boolean hasFailed) {
        link.calls--;
        link.hasFailed |= hasFailed;
        if (link.calls == 0 && link.hasFailed) {
            close(link);
        }
    }

    /** Counts the silence of the connections, and closes those that are unused. */
    void tick() {
        for (Link link : List.copyOf(links)) {
            if (link.quietTicks.incrementAndGet() > IDLE_TICKS && link.calls == 0) {
                close(link);
            }
        }
    }

    boolean isEmpty() {
        return links.isEmpty();
    }

    private void close(Link link) {
        links.remove(link);
        link.channel.shutdownNow();
    }

    /** Closes all connections, and waits until the thread of the transport has ended. */
    void close() {
        List.copyOf(links).forEach(this::close);
        if (channels != null) {
            channels.close();
            channels = null;
        }
    }
}
