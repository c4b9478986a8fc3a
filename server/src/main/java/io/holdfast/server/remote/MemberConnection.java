// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.remote;

import com.google.common.util.concurrent.ListenableFuture;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.holdfast.protocol.v1.AdminGrpc;
import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.IdentifyRequest;
import io.holdfast.protocol.v1.Identity;
import io.holdfast.protocol.v1.NodeStatus;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.StaleReadRequest;
import io.holdfast.protocol.v1.StatusRequest;
import io.holdfast.server.config.Endpoint;
import io.holdfast.tls.TlsContext;
import java.io.IOException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Connection to the Admin service of one node. Each call has a deadline, and fails with a message of one line that
 * names the node.
 */
public final class MemberConnection implements AutoCloseable {
    /** Beginning of the problem of a node whose handshake has failed. */
    static final String TLS_FAILED = "TLS failed: ";

    private static final Duration READ_PATIENCE = Duration.ofSeconds(5);

    private final Endpoint address;
    private final Endpoint entry;
    private final ReconnectingChannel channel;
    private final Optional<TlsContext> tls;
    private volatile String name;

    /**
     * Creates a connection, which the first call opens.
     *
     * @param name the name of the node; empty if it is not known yet
     * @param entry the address of a relay, or else that of the node
     * @param channels returns a new channel to the node
     */
    MemberConnection(
            String name,
            Endpoint address,
            Endpoint entry,
            Optional<TlsContext> tls,
            Supplier<ManagedChannel> channels) {
        this.name = name;
        this.tls = tls;
        this.address = address;
        this.entry = entry;
        this.channel = new ReconnectingChannel(channels);
    }

    public Endpoint address() {
        return address;
    }

    /** Returns the address to which the TCP connections are opened. */
    Endpoint entry() {
        return entry;
    }

    /** Returns the name of the node; its address while the name is not known. */
    public String name() {
        return name.isEmpty() ? address.toString() : name;
    }

    /** Sets the name, unless it is known. */
    void learnName(String reported) {
        if (name.isEmpty()) {
            name = reported;
        }
    }

    ListenableFuture<NodeStatus> statusLater(Duration patience) {

        tls.ifPresent(TlsContext::refresh);
        return AdminGrpc.newFutureStub(channel)
                .withDeadlineAfter(patience.toMillis(), TimeUnit.MILLISECONDS)
                .status(StatusRequest.getDefaultInstance());
    }

    ListenableFuture<Identity> identityLater(Duration patience) {
        return AdminGrpc.newFutureStub(channel)
                .withDeadlineAfter(patience.toMillis(), TimeUnit.MILLISECONDS)
                .identify(IdentifyRequest.getDefaultInstance());
    }

    /**
     * Makes one call.
     *
     * @throws CommandFailedException if the node does not respond in time, or refuses
     */
    public <T> T call(Duration patience, Function<AdminGrpc.AdminBlockingStub, T> call) {
        try {
            return call.apply(
                    AdminGrpc.newBlockingStub(channel).withDeadlineAfter(patience.toMillis(), TimeUnit.MILLISECONDS));
        } catch (StatusRuntimeException e) {
            throw new CommandFailedException(name() + " (" + address + "): " + problem(e), e);
        }
    }

    /**
     * Answers a query from the state that this node has applied.
     *
     * @throws CommandFailedException also if the query is refused
     */
    public Answer read(Query.Builder query) {
        Answer answer = call(
                        READ_PATIENCE,
                        admin -> admin.staleRead(
                                StaleReadRequest.newBuilder().setQuery(query).build()))
                .getAnswer();
        if (answer.hasRefused()) {
            throw new CommandFailedException(answer.getRefused().getDetail());
        }
        return answer;
    }

    /** Returns the reason of a failed call, for an operator. */
    String problem(Throwable e) {
        Status status = Status.fromThrowable(e);
        Optional<String> handshake = tls.flatMap(context -> context.explain(e, ""));
        if (handshake.isPresent()) {
            return TLS_FAILED + handshake.get();
        }
        String detail = status.getDescription();
        return switch (status.getCode()) {
            case UNAVAILABLE -> unreachable(status);
            case DEADLINE_EXCEEDED -> "did not respond in time" + relayText();
            case UNIMPLEMENTED ->
                "does not support this call; it has an earlier release, or this is not the client port of a node";
            case INTERNAL ->
                String.valueOf(detail).contains("http2")
                        ? "does not answer with gRPC; use the client port of the node, not its http port, and --ca if it has TLS"
                        : "failed internally (" + detail + "); check its log";
            default -> detail == null ? status.getCode().toString() : detail;
        };
    }

    private String relayText() {
        return entry.equals(address) ? "" : " through the relay " + entry;
    }

    private String unreachable(Status status) {
        Throwable cause = status.getCause();
        while (cause != null && cause.getCause() instanceof IOException deeper) {
            cause = deeper;
        }
        if (cause instanceof UnknownHostException) {
            return "its host name cannot be resolved (" + cause.getMessage() + "); correct the name, or check the"
                    + " name service";
        }
        String fact = "does not respond" + relayText() + " ("
                + (cause == null ? status.getDescription() : cause.getMessage()) + "); ";
        return entry.equals(address)
                ? fact + "is it running" + (cause == null ? ", and does it need TLS (--ca)?" : "?")
                : fact + "are both running?";
    }

    @Override
    public void close() {
        channel.close();
    }
}
