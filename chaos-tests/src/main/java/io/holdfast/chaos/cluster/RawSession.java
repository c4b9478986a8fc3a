// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.cluster;

import io.grpc.ManagedChannel;
import io.grpc.stub.StreamObserver;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.ClientFrame;
import io.holdfast.protocol.v1.Hello;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.Request;
import io.holdfast.protocol.v1.Requests;
import io.holdfast.protocol.v1.Result;
import io.holdfast.protocol.v1.ServerFrame;
import io.holdfast.protocol.v1.SessionsGrpc;
import io.holdfast.protocol.v1.ValueGet;
import io.holdfast.protocol.v1.ValueQuery;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Session that stays with one node, whatever happens to that node. It sends no keep-alives. One thread sends. */
public final class RawSession implements StreamObserver<ServerFrame>, AutoCloseable {

    /** TTL of a session unless the caller chooses one. It outlasts each fault. */
    public static final Duration LONG_TTL = Duration.ofMinutes(1);

    private final ManagedChannel channel;
    private final StreamObserver<ClientFrame> out;
    private final CompletableFuture<Boolean> welcome = new CompletableFuture<>();
    private final Map<Long, Consumer<Optional<Result>>> reads = new HashMap<>();
    private long lastId;
    private boolean ended;

    /** Begins to open a session. Closing the session also closes the channel. */
    public RawSession(ManagedChannel channel) {
        this(channel, LONG_TTL);
    }

    private RawSession(ManagedChannel channel, Duration ttl) {
        this.channel = channel;
        out = SessionsGrpc.newStub(channel).connect(this);
        out.onNext(ClientFrame.newBuilder()
                .setHello(Hello.newBuilder()
                        .setVersion(Limits.PROTOCOL_VERSION)
                        .setClientName("raw")
                        .setTtlMillis(ttl.toMillis()))
                .build());
    }

    /** Returns a new channel to a node. */
    public static ManagedChannel channel(String address) {
        return ClusterClients.channel(address).directExecutor().build();
    }

    /** Returns a session with the first node that opens one. Commas separate the addresses. */
    public static Optional<RawSession> atLeader(String addresses) {
        return atLeader(addresses, LONG_TTL, Duration.ofSeconds(1));
    }

    /** Returns a session like {@link #atLeader(String)}, with this TTL and this time for each node. */
    public static Optional<RawSession> atLeader(String addresses, Duration ttl, Duration patience) {
        for (String address : addresses.split(",", -1)) {
            RawSession session = new RawSession(channel(address.strip()), ttl);
            if (session.awaitWelcome(patience)) {
                return Optional.of(session);
            }
            session.close();
        }
        return Optional.empty();
    }

    /** Returns whether the node opens the session in that time. */
    public boolean awaitWelcome(Duration patience) {
        return welcome.completeOnTimeout(false, patience.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }

    /** Returns the address of the node. */
    public String address() {
        return channel.authority();
    }

    public synchronized boolean isOpen() {
        return !ended;
    }

    /** Returns the number of reads without an answer. */
    public synchronized int unanswered() {
        return reads.size();
    }

    /** Reads a shared value without blocking. The receiver gets no number if the stream ends or the node refuses. */
    public synchronized void read(long object, Consumer<Optional<Long>> receiver) {
        Query.Builder query = Query.newBuilder()
                .setId(++lastId)
                .setValue(ValueQuery.newBuilder().setObject(object).setGet(ValueGet.getDefaultInstance()));
        send(
                lastId,
                Request.newBuilder().setQuery(query),
                result -> receiver.accept(result.map(Result::getAnswer)
                        .filter(Answer::hasValue)
                        .map(answer -> answer.getValue().getValue().getInteger())));
    }

    /** Sends a request whose result has that id, without blocking. The receiver gets no result if the stream ends. */
    public synchronized void send(long id, Request.Builder request, Consumer<Optional<Result>> receiver) {
        if (ended) {
            receiver.accept(Optional.empty());
            return;
        }
        reads.put(id, receiver);
        out.onNext(ClientFrame.newBuilder()
                .setRequests(Requests.newBuilder().addRequests(request))
                .build());
    }

    @Override
    public synchronized void onNext(ServerFrame frame) {
        welcome.complete(frame.hasWelcome());
        for (Result result : frame.getResults().getResultsList()) {
            Consumer<Optional<Result>> receiver = reads.remove(result.getId());
            if (receiver != null) {
                receiver.accept(Optional.of(result));
            }
        }
        if (frame.hasNotLeader() || frame.hasSessionEnded() || frame.hasRefused()) {
            onCompleted();
        }
    }

    @Override
    public void onError(Throwable failure) {
        onCompleted();
    }

    @Override
    public synchronized void onCompleted() {
        ended = true;
        welcome.complete(false);
        reads.values().forEach(receiver -> receiver.accept(Optional.empty()));
        reads.clear();
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
