// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.stream;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.SessionId;
import io.holdfast.protocol.v1.CallRequest;
import io.holdfast.protocol.v1.CallResponse;
import io.holdfast.protocol.v1.ClientFrame;
import io.holdfast.protocol.v1.Hello;
import io.holdfast.protocol.v1.NotLeader;
import io.holdfast.protocol.v1.Outcome;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Request;
import io.holdfast.protocol.v1.Result;
import io.holdfast.protocol.v1.Results;
import io.holdfast.protocol.v1.ServerFrame;
import io.holdfast.protocol.v1.SessionKey;
import io.holdfast.protocol.v1.StreamRefused;
import io.holdfast.server.access.Login;
import io.holdfast.server.access.UserShares;
import io.holdfast.server.config.NodeConfig;
import io.holdfast.server.gateway.log.Batcher;
import io.holdfast.server.gateway.log.GatewayRequest;
import io.holdfast.server.gateway.log.LeaderTerm;
import io.holdfast.server.threads.NodeThreads;
import io.holdfast.statemachine.log.SessionMode;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs single calls on the leader. Each session has a {@link CallLink}, so a call passes the same checks, limits and
 * turns as a request of a client. One thread serves all links, and no call blocks it. Safe for any thread.
 */
public final class LeaderCalls implements AutoCloseable {
    /** Longest time until a call has an answer. Proxies commonly end a silent request after 30 s. */
    public static final int MAX_WAIT_MILLIS = 25_000;

    /** Upper bound on the bytes that the number of a request adds to its frame. */
    private static final int NUMBER_BYTES = 32;

    private static final int SWEEP_MILLIS = 200;
    private static final CallResponse NO_ANSWER =
            CallResponse.newBuilder().setUncertain(true).build();

    /** @param session the default instance for the session that the calls of the user share */
    private record Owner(long user, SessionKey session) {}

    private final StreamContext context;
    private final Batcher batcher;

    /** Calls without an answer. Their callers may have disconnected, so the limit of sockets does not bound them. */
    private final UserShares open;

    private final ScheduledExecutorService thread;

    /** Calls without an answer, with their deadlines. One timer for all is cheaper than one for each. */
    private final IdentityHashMap<CompletableFuture<CallResponse>, Long> deadlines = new IdentityHashMap<>();

    private boolean isSweeping;
    private final Map<Owner, CallLink> links = new HashMap<>();

    public LeaderCalls(NodeConfig config, SessionService service, Batcher batcher) {
        this.open = new UserShares(config.limits().counts().connections());
        this.context = service.context;
        this.batcher = batcher;
        this.thread = NodeThreads.scheduler("calls-" + config.self().name());
    }

    /** Returns whether this node leads. */
    public boolean isServing() {
        return context.leadership.current() != null;
    }

    /** Returns the answer to a call. The future never fails. */
    public CompletableFuture<CallResponse> call(Login login, CallRequest request) {
        boolean isCounted = open.tryTake(login.user());
        if (!isCounted && !isUrgent(request.getFrame())) {
            return CompletableFuture.completedFuture(CallResponse.newBuilder()
                    .setFrame(exhausted(OpenStreams.NAME, "The leader has too many calls without an answer."))
                    .build());
        }
        CompletableFuture<CallResponse> answer = new CompletableFuture<>();
        long deadline =
                System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(Math.min(request.getWaitMillis(), MAX_WAIT_MILLIS));
        CompletableFuture<CallResponse> result = answer.whenComplete((response, failure) -> {
            deadlines.remove(answer);
            if (isCounted) {
                open.release(login.user());
            }
        });
        execute(() -> {
            deadlines.put(answer, deadline);
            sweepLater();
            begin(request, new CallLink.Pending(login, answer));
        });
        return result;
    }

    /** Runs a task that does not block, after the answers that are due have been completed. */
    public void execute(Runnable task) {
        try {
            thread.execute(task);
        } catch (RejectedExecutionException e) {
            // The node has closed the connections of all callers.
        }
    }

    private void sweepLater() {
        if (!isSweeping && !deadlines.isEmpty()) {
            isSweeping = true;
            var _ = thread.schedule(this::sweep, SWEEP_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private void sweep() {
        long now = System.nanoTime();
        deadlines.entrySet().stream()
                .filter(call -> now - call.getValue() >= 0)
                .map(Map.Entry::getKey)
                .toList()
                .forEach(answer -> answer.complete(NO_ANSWER));
        isSweeping = false;
        sweepLater();
    }

    private void begin(CallRequest request, CallLink.Pending call) {
        LeaderTerm term = context.leadership.current();
        if (term == null) {
            call.complete(
                    ServerFrame.newBuilder()
                            .setNotLeader(NotLeader.getDefaultInstance())
                            .build(),
                    false);
            return;
        }
        ClientFrame frame = request.getFrame();
        Owner owner = owner(term, call.login(), request.getSession());
        CallLink link = frame.hasHello() ? null : links.get(owner);
        ServerFrame refusal = refusal(term, request, call.login(), link);
        if (refusal != null) {
            call.complete(refusal, false);
        } else if (frame.hasHello()) {
            open(call.login(), frame.getHello()).send(frame, call);
        } else {
            (link != null ? link : resume(term, owner, call.login())).send(frame, call);
        }
    }

    /**
     * Returns the key of the link. All callers that may use a session get the same one, because two links would give
     * their commands the same sequences. Without authentication, each user may use each session.
     */
    private static Owner owner(LeaderTerm term, Login login, SessionKey key) {
        boolean isOpen = key.getSession() != 0 && !term.kernel().policy().isEnabled();
        return new Owner(isOpen ? term.leases().userOf(new SessionId(key.getSession())) : login.user(), key);
    }

    /** Refuses a frame that would end the stream, and with it the other calls of the session. */
    private @Nullable ServerFrame refusal(LeaderTerm term, CallRequest request, Login login, @Nullable CallLink link) {
        ClientFrame frame = request.getFrame();
        Request only = frame.getRequests().getRequestsCount() == 1
                ? frame.getRequests().getRequests(0)
                : Request.getDefaultInstance();
        boolean isRequest = only.hasCommand() || only.hasQuery();
        boolean hasSession = request.getSession().getSession() != 0;
        if (!login.isValid(term.kernel().policy())) {
            return ServerFrame.newBuilder()
                    .setRefused(StreamRefused.newBuilder()
                            .setUnauthenticated(true)
                            .setDetail("The credentials are not valid for this call."))
                    .build();
        }
        if (context.leadership.version() < ClusterVersions.CALLS) {
            return unsupported();
        }
        if (!isRequest && !frame.hasHello() && !(hasSession && (frame.hasKeepAlive() || frame.hasClose()))) {
            return refused(RefusalCode.INVALID_ARGUMENT, "", "The call needs one request, or a session.");
        }
        if (frame.getSerializedSize() > Limits.FRAME_BYTES - NUMBER_BYTES) {
            return refused(
                    RefusalCode.TOO_LARGE,
                    "frame-bytes",
                    "The encoded request has " + frame.getSerializedSize() + " bytes; the limit is "
                            + Limits.FRAME_BYTES + ". Send several requests.");
        }
        return link != null && link.isPaused() && !isUrgent(frame)
                ? exhausted("limits.queued-bytes", "Too many requests of this session wait for the log.")
                : null;
    }

    /** Returns whether a call keeps a session or frees something, so that overload must not refuse it. */
    private static boolean isUrgent(ClientFrame frame) {
        return !frame.hasHello()
                && frame.getSerializedSize() < 1 << 10
                && frame.getRequests().getRequestsList().stream()
                        .allMatch(request -> RequestWindow.describe(request).mayGiveBack());
    }

    private ServerFrame exhausted(String limit, String cause) {
        context.shared.metrics().limits().refused(limit);
        return refused(RefusalCode.RESOURCE_EXHAUSTED, limit, cause + " Try again later.");
    }

    /** Returns the answer of a cluster whose version is too low. */
    public static ServerFrame unsupported() {
        return refused(
                RefusalCode.UNSUPPORTED,
                "",
                "The HTTP API needs cluster version " + ClusterVersions.CALLS
                        + ". Upgrade all nodes, and remove max-version from their configuration.");
    }

    /** Returns the answer to a call that had no effect. */
    private static ServerFrame refused(RefusalCode code, String bound, String detail) {
        Refusal.Builder refusal =
                Refusal.newBuilder().setCode(code).setBound(bound).setDetail(detail);
        Result.Builder result =
                Result.newBuilder().setOutcome(Outcome.newBuilder().setRefused(refusal));
        return ServerFrame.newBuilder()
                .setResults(Results.newBuilder().addResults(result))
                .build();
    }

    private CallLink open(Login login, Hello hello) {
        CallLink link = new CallLink(context, this::execute, changed -> {
            SessionKey key = changed.key();
            if (key != null) {
                register(new Owner(login.user(), key), changed);
            }
        });
        link.open(
                SessionMode.CALLS,
                login,
                Hello.newBuilder().setClientName(hello.getClientName()).setTtlMillis(hello.getTtlMillis()));
        return link;
    }

    private CallLink resume(LeaderTerm term, Owner owner, Login login) {
        boolean isShared = owner.session().equals(SessionKey.getDefaultInstance());
        SessionKey key = isShared ? sharedSession(term, owner.user()) : owner.session();
        CallLink link = new CallLink(context, this::execute, changed -> register(owner, changed));
        register(owner, link);
        link.open(
                isShared ? SessionMode.SHARED_CALLS : SessionMode.CALLS,
                login,
                key == null
                        ? Hello.newBuilder().setClientName("http")
                        : Hello.newBuilder().setResume(key));
        return link;
    }

    /** Returns the shared session of a user, if there is one. Ends those of removed users, because none expires. */
    private @Nullable SessionKey sharedSession(LeaderTerm term, long user) {
        Map<Long, SessionKey> all = term.leases().shared();
        all.forEach((other, key) -> {
            if (other != UserShares.NO_USER && term.kernel().policy().user(other) == null) {
                batcher.add(GatewayRequest.Append.of(LogItems.close(new SessionId(key.getSession()))));
            }
        });
        return all.get(user);
    }

    private void register(Owner owner, CallLink link) {
        if (link.isEnded()) {
            links.remove(owner, link);
        } else {
            links.put(owner, link);
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
