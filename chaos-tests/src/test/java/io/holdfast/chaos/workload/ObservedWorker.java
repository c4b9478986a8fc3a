// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.holdfast.chaos.checker.Checker;
import io.holdfast.chaos.checker.Findings;
import io.holdfast.chaos.checker.Verdict;
import io.holdfast.chaos.cluster.RawSession;
import io.holdfast.chaos.history.History;
import io.holdfast.chaos.history.HistoryFile;
import io.holdfast.chaos.history.HistoryReader;
import io.holdfast.chaos.history.Operation;
import io.holdfast.chaos.history.RecordType;
import io.holdfast.chaos.history.Recorder;
import io.holdfast.chaos.part.Parts;
import io.holdfast.client.HoldfastClient;
import io.holdfast.protocol.v1.AdminGrpc;
import io.holdfast.protocol.v1.ClientFrame;
import io.holdfast.protocol.v1.ServerFrame;
import io.holdfast.protocol.v1.SessionsGrpc;
import io.holdfast.protocol.v1.StaleReadAnswer;
import io.holdfast.protocol.v1.StaleReadRequest;
import io.holdfast.protocol.v1.WatchRequest;
import io.holdfast.protocol.v1.WatchResponse;
import io.holdfast.protocol.v1.WatchesGrpc;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Worker of one workload, whose requests pass a proxy that notes their features. */
final class ObservedWorker extends SessionsGrpc.SessionsImplBase implements AutoCloseable {

    private static final List<Checker> RULES = Parts.all(Checker.class);

    /** Features of a request, and its time in the history. */
    private record Sent(long time, Set<String> features) {}

    private final long origin = System.nanoTime();
    private final Queue<Sent> sent = new ConcurrentLinkedQueue<>();
    private final Path folder;
    private final ManagedChannel node;
    private final Server proxy;
    private final Worker worker;

    ObservedWorker(String address, Workload workload, Path folder) throws IOException {
        this(address, workload, folder, Long.getLong("seed", 1));
    }

    ObservedWorker(String address, Workload workload, Path folder, long seed) throws IOException {
        this.folder = folder;
        node = RawSession.channel(address);
        proxy = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .directExecutor()
                .addService(this)
                .addService(new AdminGrpc.AdminImplBase() {
                    @Override
                    public void staleRead(StaleReadRequest request, StreamObserver<StaleReadAnswer> client) {
                        AdminGrpc.newStub(node).staleRead(request, client);
                    }
                })
                .addService(new WatchesGrpc.WatchesImplBase() {
                    @Override
                    public StreamObserver<WatchRequest> watch(StreamObserver<WatchResponse> client) {
                        return WatchesGrpc.newStub(node).watch(client);
                    }
                })
                .build()
                .start();
        String prefix = folder.getFileName() + "/";
        WorkloadProgram program = new WorkloadProgram(new String[] {
            "127.0.0.1:" + proxy.getPort(), "program", folder.toString(), prefix, "1", "1", workload.name(), "25"
        });
        HoldfastClient client = program.connect(workload.name());
        Recorder recorder = new Recorder(new HistoryFile(folder, "worker"), workload.name(), client::sessionId);
        recorder.noteAt(origin, "run/origin", "origin", ""); // the times of a history count from its first record
        worker = new Worker(program, client, workload, recorder, seed);
    }

    void step() {
        worker.step();
    }

    @Override
    public StreamObserver<ClientFrame> connect(StreamObserver<ServerFrame> client) {
        return mapped(SessionsGrpc.newStub(node).connect(mapped(client, ObservedWorker::withoutAddresses)), frame -> {
            long time = System.nanoTime() - origin;
            frame.getRequests().getRequestsList().forEach(request -> sent.add(new Sent(time, Features.of(request))));
            return frame;
        });
    }

    /** Hides the node. A client that knows its address bypasses the proxy as soon as an answer is late. */
    private static ServerFrame withoutAddresses(ServerFrame frame) {
        ServerFrame.Builder copy = frame.toBuilder();
        switch (frame.getFrameCase()) {
            case WELCOME -> copy.getWelcomeBuilder().clearMembers();
            case NOTICE -> copy.getNoticeBuilder().clearMembers();
            case NOT_LEADER -> copy.getNotLeaderBuilder().clearMembers().clearLeaderAddress();
            default -> {}
        }
        return copy.build();
    }

    private static <T> StreamObserver<T> mapped(StreamObserver<T> target, UnaryOperator<T> mapping) {
        return new StreamObserver<>() {
            @Override
            public void onNext(T frame) {
                target.onNext(mapping.apply(frame));
            }

            @Override
            public void onError(Throwable failure) {
                target.onError(failure);
            }

            @Override
            public void onCompleted() {
                target.onCompleted();
            }
        };
    }

    /** Returns the features of all requests so far. */
    Stream<String> sent() {
        return sent.stream().flatMap(request -> request.features().stream());
    }

    /**
     * Removes the features that were sent during a call which a rule judges: the rule accepts the history, and rejects
     * it if the call has another result, or has failed.
     */
    void removeJudged(Set<String> features) throws IOException {
        History history = HistoryReader.read(folder, System.nanoTime());
        assertThat(RULES.stream().flatMap(rule -> Findings.of(rule, history).examples().stream()))
                .isEmpty();
        for (Operation call : history.calls()) {
            List<String> used = sent.stream()
                    .filter(request -> call.start() <= request.time() && request.time() <= call.end())
                    .flatMap(request -> request.features().stream())
                    .filter(features::contains)
                    .toList();
            if (!used.isEmpty() && call.isOk() && isJudged(call, history.of(call.key()))) {
                used.forEach(features::remove);
            }
        }
    }

    private static boolean isJudged(Operation call, List<Operation> object) {
        List<Long> other = call.result().stream().map(number -> number ^ 1).toList();
        return Stream.of(with(call, RecordType.OK, other), with(call, RecordType.FAIL, List.of()))
                .map(falsified -> new History(object.stream()
                        .map(each -> each.equals(call) ? falsified : each)
                        .toList()))
                .anyMatch(history -> RULES.stream()
                        .anyMatch(rule -> Findings.of(rule, history).verdict() == Verdict.VIOLATION));
    }

    private static Operation with(Operation call, RecordType type, List<Long> result) {
        return new Operation(
                call.worker(),
                call.session(),
                call.key(),
                call.name(),
                call.arguments(),
                type,
                result,
                call.start(),
                call.end(),
                "");
    }

    @Override
    public void close() {
        worker.client().close();
        proxy.shutdownNow();
        node.shutdownNow();
    }
}
