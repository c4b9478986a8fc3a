// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.api;

import io.grpc.netty.shaded.io.netty.channel.EventLoop;
import io.holdfast.protocol.v1.CallRequest;
import io.holdfast.protocol.v1.CallResponse;
import io.holdfast.protocol.v1.NotLeader;
import io.holdfast.server.access.UserShares;
import io.holdfast.server.config.AdvertisedAddresses;
import io.holdfast.server.config.Endpoint;
import io.holdfast.server.config.HostAddresses;
import io.holdfast.server.config.NodeConfig;
import io.holdfast.server.discovery.PeerChannels;
import io.holdfast.server.gateway.stream.ClusterDirectory;
import io.holdfast.server.gateway.stream.LeaderCalls;
import io.holdfast.server.tls.PortTls;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Passes calls to the leader: within the process, or to its {@link CallService}. It repeats a call during an election,
 * if that is safe. Only the event loop of the HTTP port uses it, until it is closed.
 */
final class LeaderRoute implements AutoCloseable {
    /** Time without a leader after which a call fails. */
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final int CHECK_MILLIS = 200;

    private final NodeConfig config;
    private final LeaderCalls local;
    private final ClusterDirectory directory;
    private final Optional<PortTls> tls;
    private volatile @Nullable Remote remote;
    private boolean isChecking;

    private record Remote(String node, String advertised, RemoteLeader calls) {}

    LeaderRoute(NodeConfig config, LeaderCalls local, ClusterDirectory directory, Optional<PortTls> tls) {
        this.config = config;
        this.local = local;
        this.directory = directory;
        this.tls = tls;
    }

    /** Returns the answer, on the event loop. It is uncertain if any attempt was. */
    CompletableFuture<CallResponse> send(ApiRequest caller, CallRequest call, boolean isRepeatable, boolean mayWait) {
        Attempts attempts = new Attempts(caller, call, isRepeatable, mayWait);
        attempts.next();
        return attempts.answer;
    }

    private final class Attempts {
        final CompletableFuture<CallResponse> answer = new CompletableFuture<>();
        final long begun = System.nanoTime();
        final ApiRequest caller;
        final CallRequest call;
        final boolean isRepeatable;
        final boolean mayWait;
        boolean isUncertain;
        int failures;
        long failingSince;

        Attempts(ApiRequest caller, CallRequest call, boolean isRepeatable, boolean mayWait) {
            this.caller = caller;
            this.call = call;
            this.isRepeatable = isRepeatable;
            this.mayWait = mayWait;
        }

        int millisLeft() {
            return call.getWaitMillis() - (int) TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun);
        }

        void next() {
            CallRequest rest = failures == 0
                    ? call
                    : call.toBuilder().setWaitMillis(Math.max(1, millisLeft())).build();
            try {
                var _ = (local.isServing() ? local.call(caller.login(), rest) : forward(caller, rest, mayWait))
                        .thenAcceptAsync(this::answered, caller.connection().eventLoop());
            } catch (RuntimeException e) {
                answer.completeExceptionally(ApiError.of(e).uncertainIf(isUncertain));
            }
        }

        void answered(CallResponse response) {
            isUncertain |= response.getUncertain();
            if (response.getFrame().hasNotLeader() && (isRepeatable || !isUncertain)) {
                failingSince = failures++ == 0 ? System.nanoTime() : failingSince;
                int pause = Math.min(25 * failures, CHECK_MILLIS);
                if (System.nanoTime() - failingSince < PATIENCE_NANOS && millisLeft() > pause) {
                    var _ = caller.connection().eventLoop().schedule(this::next, pause, TimeUnit.MILLISECONDS);
                    return;
                }
            }
            answer.complete(
                    isUncertain ? response.toBuilder().setUncertain(true).build() : response);
        }
    }

    private CompletableFuture<CallResponse> forward(ApiRequest caller, CallRequest call, boolean mayWait) {
        EventLoop loop = caller.connection().eventLoop();
        if (!isChecking || remote == null) {
            findLeader();
        }
        Remote leader = remote;
        if (leader == null) {
            return CompletableFuture.completedFuture(RemoteLeader.NO_LEADER);
        }
        String authorization = caller.credentials().authorization();
        if (authorization.isEmpty() && caller.login().user() != UserShares.NO_USER) {
            throw redirect(leader.node, caller.head().uri());
        }
        CallRequest fromCaller =
                call.toBuilder().setAddress(caller.login().address()).build();
        CompletableFuture<CallResponse> answer = leader.calls.send(authorization, fromCaller, mayWait, loop);
        checkLater(loop);
        return answer;
    }

    private ApiError redirect(String leader, String uri) {
        String detail = "Only the leader " + leader + " can serve a caller that has only a certificate.";
        return config.member(leader)
                .map(member -> new ApiError(307, "NOT_LEADER", detail)
                        .withHeader(
                                "Location",
                                config.security().url(member.advertised().http()) + uri))
                .orElseGet(() -> ApiError.unavailable(detail));
    }

    /** Follows the leader while calls are open, because a leader that hangs ends none of them. */
    private void checkLater(EventLoop loop) {
        Remote leader = remote;
        if (!isChecking && leader != null && !leader.calls.isIdle()) {
            isChecking = true;
            var _ = loop.schedule(
                    () -> {
                        isChecking = false;
                        findLeader();
                        checkLater(loop);
                    },
                    CHECK_MILLIS,
                    TimeUnit.MILLISECONDS);
        }
    }

    private void findLeader() {
        NotLeader hint = directory.hint();
        Remote known = remote;
        if (known == null || !known.advertised.equals(hint.getLeaderAddress())) {
            close();
            if (!hint.getLeaderAddress().isEmpty()) {
                Endpoint address = config.routeTo(hint.getLeader())
                        .map(AdvertisedAddresses.Route::client)
                        .orElseGet(() -> Endpoint.parse(hint.getLeaderAddress()));
                remote = new Remote(
                        hint.getLeader(),
                        hint.getLeaderAddress(),
                        new RemoteLeader(address, new PeerChannels(tls, HostAddresses.SYSTEM)));
            }
        }
    }

    /** Fails the calls to the present leader. */
    @Override
    public void close() {
        Remote known = remote;
        remote = null;
        if (known != null) {
            known.calls.close();
        }
    }
}
