// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.stream;

import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.CallResponse;
import io.holdfast.protocol.v1.ClientFrame;
import io.holdfast.protocol.v1.Hello;
import io.holdfast.protocol.v1.KeepAlive;
import io.holdfast.protocol.v1.NotLeader;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.protocol.v1.Request;
import io.holdfast.protocol.v1.Requests;
import io.holdfast.protocol.v1.Result;
import io.holdfast.protocol.v1.Results;
import io.holdfast.protocol.v1.ServerFrame;
import io.holdfast.protocol.v1.SessionKey;
import io.holdfast.server.access.Login;
import io.holdfast.statemachine.log.SessionMode;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stream within the leader for a session whose client makes single calls. It numbers the calls, and matches the results
 * with them. Only the thread of {@link LeaderCalls} uses it, except that any thread passes it frames.
 */
final class CallLink extends LocalStream {
    /** Ids of queries and keep-alives begin here, so that they differ from sequences. */
    private static final long FIRST_ID = 1L << 62;

    /** Call that waits for its answer. A deadline may complete it first. */
    record Pending(Login login, CompletableFuture<CallResponse> answer) {
        void complete(ServerFrame frame, boolean isUncertain) {
            answer.complete(CallResponse.newBuilder()
                    .setFrame(frame)
                    .setUncertain(isUncertain)
                    .build());
        }
    }

    private record Unsent(ClientFrame frame, Pending call) {}

    private final StreamContext context;
    private final Executor thread;
    private final Consumer<CallLink> changed;
    private final SessionCall call;
    private final Queue<Unsent> unsent = new ArrayDeque<>();

    /** Calls by the id of their request. Repetitions of a waiting command join its list, which is then replaced. */
    private final Map<Long, List<Pending>> sent = new ConcurrentHashMap<>();

    private final NavigableMap<Long, Pending> keepAlives = new TreeMap<>();
    private @Nullable ServerFrame welcome;
    private long sequence;
    private long id = FIRST_ID;
    private boolean isEnded;

    /** @param changed is called when the stream has its session, and when it has ended */
    CallLink(StreamContext context, Executor thread, Consumer<CallLink> changed) {
        this.context = context;
        this.thread = thread;
        this.changed = changed;
        this.call = new SessionCall(context, new SessionStream(context.shared, this));
    }

    void open(SessionMode mode, Login login, Hello.Builder hello) {
        call.stream.identity.carryCalls(mode, login, request -> {
            List<Pending> calls = sent.get(request);
            return calls == null ? null : calls.get(0).login();
        });
        context.streams.add(call.stream);
        call.onNext(ClientFrame.newBuilder()
                .setHello(hello.setVersion(Limits.PROTOCOL_VERSION).setHost(login.address()))
                .build());
    }

    /** Returns the key of the session; null before Welcome. */
    @Nullable
    SessionKey key() {
        return welcome == null ? null : welcome.getWelcome().getSession();
    }

    boolean isEnded() {
        return isEnded;
    }

    /** Returns whether the node would stop reading from a client that has sent as much. */
    boolean isPaused() {
        return context.flow.isPaused(call.stream);
    }

    /** Sends a frame, or keeps it until Welcome. The answer to Hello and to a keep-alive is that Welcome. */
    void send(ClientFrame frame, Pending pending) {
        if (welcome == null || call.isClosed()) {
            while (!unsent.isEmpty() && unsent.element().call().answer().isDone()) {
                unsent.remove();
            }
            unsent.add(new Unsent(frame, pending));
        } else if (frame.hasHello()) {
            pending.complete(welcome, false);
        } else if (frame.hasKeepAlive()) {
            keepAlives.values().removeIf(earlier -> earlier.answer().isDone());
            keepAlives.put(++id, pending);
            call.onNext(ClientFrame.newBuilder()
                    .setKeepAlive(KeepAlive.newBuilder().setNonce(id))
                    .build());
        } else if (frame.hasClose()) {
            join(FIRST_ID, List.of(pending));
            call.onNext(frame);
        } else {
            Request request = frame.getRequests().getRequests(0);
            long number = request.hasCommand() ? ++sequence : ++id;
            Request.Builder numbered = request.hasCommand()
                    ? Request.newBuilder()
                            .setCommand(request.getCommand().toBuilder().setSequence(number))
                    : Request.newBuilder()
                            .setQuery(request.getQuery().toBuilder().setId(number));
            sent.put(number, List.of(pending));
            call.onNext(ClientFrame.newBuilder()
                    .setRequests(Requests.newBuilder().addRequests(numbered))
                    .build());
        }
    }

    private void join(long request, List<Pending> calls) {
        sent.merge(
                request,
                calls,
                (earlier, later) -> Stream.concat(
                                earlier.stream().filter(each -> !each.answer().isDone()), later.stream())
                        .toList());
    }

    @Override
    public void onNext(ServerFrame frame) {
        thread.execute(() -> receive(frame));
    }

    @Override
    public void onError(Throwable failure) {
        onCompleted();
    }

    @Override
    public void onCompleted() {
        onNext(ServerFrame.newBuilder()
                .setNotLeader(NotLeader.getDefaultInstance())
                .build());
    }

    private void receive(ServerFrame frame) {
        if (frame.hasResults()) {
            frame.getResults().getResultsList().forEach(this::deliver);
        } else if (frame.hasWelcome()) {
            welcome = frame;
            sequence = frame.getWelcome().getLastSequence();
            changed.accept(this);
            List<Unsent> waiting = unsent.stream()
                    .filter(each -> !each.call().answer().isDone())
                    .toList();
            unsent.clear();
            waiting.forEach(each -> send(each.frame(), each.call()));
        } else if (frame.hasKeepAlive()) {
            Map<Long, Pending> confirmed =
                    keepAlives.headMap(frame.getKeepAlive().getNonce(), true);
            confirmed.values().forEach(each -> each.complete(Objects.requireNonNull(welcome), false));
            confirmed.clear();
        } else if (!frame.hasNotice()) {
            // The next link reads the last sequence after the commands that this one has forwarded.
            call.stream.window.closeThen(() -> thread.execute(() -> end(frame)));
        }
    }

    private void end(ServerFrame frame) {
        if (!isEnded) {
            isEnded = true;
            changed.accept(this);
            unsent.forEach(each -> each.call().complete(frame, false));
            keepAlives.values().forEach(each -> each.complete(frame, false));
            sent.values().forEach(calls -> calls.forEach(each -> each.complete(frame, true)));
        }
    }

    private void deliver(Result result) {
        List<Pending> calls = result.hasParked() ? null : sent.remove(result.getId());
        if (calls == null) {
            return;
        }
        Reply reply = result.getOutcome().getDone();
        if (reply.hasWaitsAs()) {
            join(reply.getWaitsAs(), calls);
        } else {
            ServerFrame frame = ServerFrame.newBuilder()
                    .setResults(Results.newBuilder().addResults(result))
                    .build();
            calls.forEach(each -> each.complete(frame, false));
        }
    }
}
