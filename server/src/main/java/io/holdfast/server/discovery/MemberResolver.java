// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.discovery;

import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.Status;
import io.grpc.StatusOr;
import io.holdfast.server.config.Endpoint;
import io.holdfast.server.config.HostAddresses;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Gives the channels to one node the addresses that {@link HostAddresses} has found. The resolver of gRPC would wait
 * for the name service, and does not report which addresses a channel uses. Safe for any thread.
 */
final class MemberResolver extends NameResolver.Factory {
    private final Endpoint address;
    private final HostAddresses names;
    private final AtomicReference<List<InetAddress>> given = new AtomicReference<>(List.of());

    MemberResolver(Endpoint address, HostAddresses names) {
        this.address = address;
        this.names = names;
    }

    /** Returns true, once, if the name has lost an address that a channel has received. */
    boolean takeMove() {
        List<InetAddress> used = given.get();
        return !names.known(address.host()).containsAll(used) && given.compareAndSet(used, List.of());
    }

    @Override
    public String getDefaultScheme() {
        return "member";
    }

    @Override
    public NameResolver newNameResolver(URI target, NameResolver.Args args) {
        return new NameResolver() {
            private @Nullable Listener2 listener;

            @Override
            public String getServiceAuthority() {
                return address.toString();
            }

            @Override
            public void start(Listener2 channel) {
                listener = channel;
                refresh();
            }

            @Override
            public void refresh() {
                if (listener != null) {
                    resolve(listener);
                }
            }

            @Override
            public void shutdown() {
                listener = null;
            }
        };
    }

    private void resolve(NameResolver.Listener2 channel) {
        var _ = names.of(address.host()).whenComplete((found, failure) -> {
            if (failure != null) {
                channel.onError(Status.UNAVAILABLE
                        .withDescription("the host '" + address.host() + "' cannot be resolved")
                        .withCause(failure));
                return;
            }
            given.set(found);
            channel.onResult(NameResolver.ResolutionResult.newBuilder()
                    .setAddressesOrError(StatusOr.fromValue(found.stream()
                            .map(ip -> new EquivalentAddressGroup(new InetSocketAddress(ip, address.port())))
                            .toList()))
                    .build());
        });
    }
}
