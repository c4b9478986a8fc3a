// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.stream;

import static io.holdfast.server.fixture.Eventually.eventually;

import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.ClientFrame;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Hello;
import io.holdfast.protocol.v1.ServerFrame;
import io.holdfast.server.fixture.Configs;
import io.holdfast.server.fixture.Securities;
import io.holdfast.server.gateway.Gateway;
import io.holdfast.server.raft.LogBatch;
import io.holdfast.statemachine.Kernel;
import io.holdfast.statemachine.core.ApplyResult;
import io.holdfast.statemachine.log.LogEntry;
import io.holdfast.statemachine.store.MemoryStore;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** Gateway without a cluster. It leads in term 1, and each batch is committed and applied immediately. */
public final class LeadingGateway implements AutoCloseable {
    final LimitMeters metrics = new LimitMeters();
    final Kernel kernel = new Kernel(new MemoryStore());
    public final Gateway gateway;
    final StreamContext context;
    /** Budget of work of each entry; 0 for the budget that the gateway chooses. */
    volatile int work;

    private final AtomicLong index = new AtomicLong();
    private final Map<SessionStream, SessionCall> calls = new ConcurrentHashMap<>();

    public LeadingGateway(Configs configs) {
        this(configs, new EmptyDirectory());
    }

    LeadingGateway(Configs configs, ClusterDirectory directory) {
        gateway = new Gateway(
                configs.node("n1"), directory, new GatewayMetrics(metrics), Optional::empty, Securities.standalone());
        context = gateway.service().context;
        gateway.leadership().leadershipGained(1, kernel, this::apply);
    }

    /** Applies the batch as the next entry. */
    synchronized CompletableFuture<Void> apply(LogBatch batch) {
        LogEntry entry = work == 0
                ? batch.entry()
                : batch.entry().toBuilder().setWork(work).build();
        ApplyResult applied = kernel.apply(index.incrementAndGet(), 1, entry, batch.listener());
        batch.listener().applied(applied);
        return CompletableFuture.completedFuture(null);
    }

    /** Connects a client that sends nothing yet. */
    SessionStream connect(FakeTransport<ServerFrame> client) {
        SessionCall call = (SessionCall) gateway.service().connect(client);
        calls.put(call.stream, call);
        return call.stream;
    }

    /** Returns the receiver of the frames that the client of the stream sends. */
    SessionCall callOf(SessionStream stream) {
        return calls.get(stream);
    }

    /** Connects a client, and sends its Hello. */
    SessionStream hello(FakeTransport<ServerFrame> client, Hello.Builder hello) {
        SessionStream stream = connect(client);
        callOf(stream)
                .onNext(ClientFrame.newBuilder()
                        .setHello(hello.setVersion(Limits.PROTOCOL_VERSION))
                        .build());
        return stream;
    }

    /** Connects a client, and opens its session. */
    SessionStream greet(FakeClient client) {
        return greet(client, Hello.newBuilder());
    }

    SessionStream greet(FakeClient client, Hello.Builder hello) {
        SessionStream stream = hello(client, hello);
        eventually("it is welcomed", Duration.ofSeconds(10), () -> !client.frames.isEmpty());
        return stream;
    }

    /** Sends the commands in one frame. */
    void send(SessionStream over, Command... commands) {
        ClientFrame.Builder frame = ClientFrame.newBuilder();
        for (Command command : commands) {
            frame.getRequestsBuilder().addRequestsBuilder().setCommand(command);
        }
        callOf(over).onNext(frame.build());
    }

    @Override
    public void close() {
        gateway.close();
    }
}
