// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.session;

import io.grpc.Status;
import io.holdfast.client.errors.ClientClosedException;
import io.holdfast.client.errors.ClusterUnavailableException;
import io.holdfast.client.internal.concurrent.StackSpace;
import io.holdfast.client.internal.concurrent.Timeouts;
import io.holdfast.client.internal.transport.Channels;
import io.holdfast.protocol.v1.Notice;
import io.holdfast.protocol.v1.SessionEnded;
import io.holdfast.protocol.v1.StreamRefused;
import io.holdfast.protocol.v1.Welcome;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Maintains the session of a client: finds the leader, sends keep-alives, leaves nodes that do not answer, and opens a
 * new session after one was lost.
 *
 * <p>All of this runs on the {@link SessionThread}. {@link SessionEvents} passes the events of connections to it.
 */
public final class SessionKeeper implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SessionKeeper.class);

    private static final long CLOSE_MILLIS = 1_500;
    private static final long FIRST_WARNING_NANOS = Duration.ofSeconds(20).toNanos();

    private final SessionOptions options;
    private final SessionStateNotifier notifier;
    private final SessionThread thread;
    private final boolean hasFixedToken;
    private final CompletableFuture<Void> firstOpened = new CompletableFuture<>();
    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final ConnectAttempts attempts;
    private final HomeCluster cluster = new HomeCluster();
    private final Set<Long> keptTags = ConcurrentHashMap.newKeySet();
    private volatile Session session;
    private volatile Session successor;
    private volatile boolean closing;
    private volatile boolean restsWithEntries;
    private volatile long deferredUntil;
    private volatile ClusterRoutes routes;

    // The following fields are used only by the session thread.
    private final LeaderSearch search;
    private final KeepAliveSender keepAlives;
    private final SessionMonitor monitor;

    public SessionKeeper(SessionOptions options, Channels channels, SessionStateNotifier notifier) {
        this.options = options;
        this.deferredUntil = now();
        this.notifier = notifier;
        this.hasFixedToken = channels.hasFixedToken();
        this.thread = new SessionThread("holdfast-session-" + options.clientName(), this::failConnect);
        this.session = new Session(options.nanoTime(), options.maxQueued(), options.observers());
        this.successor = session.later();
        Connection.Events events = new SessionEvents(this, thread, channels);
        this.attempts = new ConnectAttempts(options.addresses(), options.nanoTime());
        this.search = new LeaderSearch(this, options, channels, events, attempts);
        this.routes = search.routes();
        this.keepAlives = new KeepAliveSender(this, channels, events);
        this.monitor = new SessionMonitor(this, search, keepAlives, attempts, notifier, channels);
    }

    /** Begins to connect. Does not block. */
    public void startLazily() {
        notifier.whenObserved(() -> session.use());
        thread.post(search::seek);
        thread.post(monitor::start);
        later(this::warnWithoutSession, FIRST_WARNING_NANOS);
    }

    /** Reports wrong addresses even if the program makes no call. */
    private void warnWithoutSession() {
        if (!firstOpened.isDone()) {
            LOG.warn("no session yet, still trying attempts={}", attempts.text());
        }
    }

    /**
     * Begins to connect, and waits until the first session is open.
     *
     * @throws ClusterUnavailableException if no session is open when the connect timeout expires, or the cluster
     *     refuses it
     */
    public void start() throws InterruptedException {
        long begun = now();
        startLazily();
        try {
            firstOpened.get(Timeouts.nanos(options.connectTimeout()), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            throw cluster.connectTimedOut(attempts, now() - begun);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e.getCause());
        }
    }

    /** Ends the first connection attempt at once. A missing class, for example, would fail each further attempt too. */
    private void failConnect(Throwable cause) {
        firstOpened.completeExceptionally(new IllegalStateException(
                "The client failed while it connected: " + cause + ". Nothing was sent.", cause));
    }

    /** Returns the session for new calls. A caller may see a loss before the session thread replaces the session. */
    public Session session() {
        Session next = successor; // first, so that it is never two sessions ahead of a lost one
        Session current = session;
        Lease lease = current.lease();
        return lease != null && lease.isKnownLost() && !closing ? next : current;
    }

    /** Returns the session that the session thread maintains, even if its lease has expired. */
    Session current() {
        return session;
    }

    /** Returns the current state. This ends a rest, so that a program which polls it notices a failure in time. */
    public SessionState state() {
        session.use();
        return closing ? SessionState.CLOSED : session.state();
    }

    /** Adds a listener for later changes of the state, for the life of the client. The session may still rest. */
    public void addListener(SessionStateListener listener) {
        notifier.addPassive(listener);
    }

    /** Returns whether the program has a listener for the state. */
    boolean isObserved() {
        return notifier.isObserved();
    }

    /** Returns whether the credentials are a constant token, which never becomes valid again after a refusal. */
    public boolean hasFixedToken() {
        return hasFixedToken;
    }

    /** Returns whether the leader lets a session with bound entries rest. */
    public boolean restsWithEntries() {
        return restsWithEntries;
    }

    /** Returns the remaining time in which the leader expects other sessions to return; 0 if there is none. */
    public long deferredNanos() {
        return Math.max(0, deferredUntil - now());
    }

    public boolean isClosing() {
        return closing;
    }

    /** Returns whether the client is closing and has no session that the cluster must end. */
    boolean isClosed() {
        return closed.isDone();
    }

    /** Returns the addresses of all known nodes. */
    public List<String> addresses() {
        return routes.addresses();
    }

    /** Returns the routes to all known nodes. */
    public ClusterRoutes routes() {
        return routes;
    }

    /** Returns the cluster that this client belongs to. */
    public HomeCluster cluster() {
        return cluster;
    }

    /** Returns the modifiable, thread-safe set of the tags whose bound entries pass to the next session. */
    public Set<Long> keptTags() {
        return keptTags;
    }

    SessionOptions options() {
        return options;
    }

    /** Runs a task on the session thread after a delay; see {@link SessionThread}. */
    public Future<?> schedule(Runnable task, long delayNanos) {
        return thread.schedule(task, delayNanos);
    }

    /** Runs a task like {@link #schedule}. The task cannot be cancelled. */
    @SuppressWarnings("FutureReturnValueIgnored") // the session thread logs exceptions
    public void later(Runnable task, long delayNanos) {
        schedule(task, delayNanos);
    }

    /**
     * Ends the session, which releases its grants, and fails all calls in progress. Waits until the session thread has
     * ended. An interrupt does not end the wait, and the interrupt status is kept. Does nothing if the client is
     * already closed.
     */
    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // the method waits for the end of the thread
    public void close() {
        StackSpace.requireToSend();
        if (!closing) {
            closing = true;
            later(this::end, TimeUnit.MILLISECONDS.toNanos(CLOSE_MILLIS)); // then the session expires in the cluster
            closed.thenRun(() -> thread.post(this::end));
            thread.post(this::requestClose);
        }
        thread.awaitEnd(TimeUnit.MILLISECONDS.toNanos(2 * CLOSE_MILLIS));
        notifier.report(SessionState.CLOSED);
    }

    /** Ends the session in this client, and the session thread. */
    private void end() {
        search.leave("The client is closed");
        search.former().close("The client is closed");
        session.end(SessionKeeper::closedException);
        successor.end(SessionKeeper::closedException);
        ended.complete(null);
        thread.shutdown();
    }

    /** Runs a task that does not block when the client is closed, or now if it is closed already. */
    public void whenEnded(Runnable task) {
        var _ = ended.thenRun(task);
    }

    /** Creates the exception for calls after the client was closed. */
    public static ClientClosedException closedException() {
        return new ClientClosedException(
                "The client was closed. A call that was in progress may or may not have taken effect. Connect a new "
                        + "client with HoldfastClient.connect.");
    }

    /** Asks the leader to end the session. If there is no leader, the client continues to search for it. */
    private void requestClose() {
        if (search.welcomed() != null) {
            session.close();
            return;
        }
        session.end(SessionKeeper::closedException);
        if (cluster.isReplaced() || (session.key() == null && session.lost() == null)) {
            closed.complete(null);
        }
    }

    private long now() {
        return options.nanoTime().getAsLong();
    }

    // ---- events of connections ----------------------------------------------------------------------

    void welcome(Connection from, Welcome welcome) {
        if (!search.isCurrent(from) || search.welcomed() != null) {
            return;
        }
        if (closing) {
            search.welcome(welcome);
            from.sendClose(session.sealReceived());
            return;
        }
        Session opened = session;
        Lease lease = opened.lease();
        if (lease != null && lease.state(now()) == SessionState.LOST) {
            lose("the client reconnected after the time to live had expired.");
            return;
        }
        restsWithEntries = welcome.getRestsWithEntries();
        deferredUntil = now() + TimeUnit.MILLISECONDS.toNanos(Integer.toUnsignedLong(welcome.getDeferMillis()));
        cluster.welcomed(welcome.getCluster());
        search.welcome(welcome);
        routes = search.routes();
        opened.welcomed(welcome, from.helloAt());
        Runnable restEnded = monitor::restEnded; // linked here, because a caller may lack the stack for that
        opened.afterRest(() -> thread.post(restEnded));
        monitor.resumed();
        LOG.debug("session connected session={} address={} node={}", opened.id(), from.address(), welcome.getNode());
        from.welcomed(welcome.getLastSequence());
        keepAlives.begin(from, welcome); // first, so that requests that are sent again do not delay the keep-alive
        opened.attach(from);
        notifier.report(opened.state());
        firstOpened.complete(null);
    }

    void notice(Connection from, Notice notice) {
        search.notice(from, notice);
        if (search.welcomed() != null) {
            routes = search.routes();
            keepAlives.notice(notice);
        }
    }

    void sessionEnded(SessionEnded.Reason reason) {
        if (closing) {
            closed.complete(null);
        } else {
            boolean isUnknown = reason == SessionEnded.Reason.UNKNOWN;
            lose("the cluster reported it as " + reason + (isUnknown ? ": it ended before the client returned." : "."));
        }
    }

    void refused(Connection from, StreamRefused refused) {
        if (search.refused(from, refused.getDetail())) {
            LOG.warn("stream refused address={} reason={}", from.address(), refused.getDetail());
        }
        if (refused.getUnauthenticated()) {
            firstOpened.completeExceptionally(cluster.refusedCredentials(refused.getDetail()));
        }
        boolean resuming = session.key() != null;
        if (!refused.getRetry() && search.welcomed() == null && resuming) {
            lose("the cluster refused to resume it: " + refused.getDetail());
            return;
        }
        if (!refused.getRetry() && !resuming && search.hasTriedAll()) {
            firstOpened.completeExceptionally(new ClusterUnavailableException(
                    "The session was refused. Nothing was sent. At each address: " + attempts.text() + "."));
        }
        if (refused.getRetry() && search.welcomed() != null) {
            search.returnToLeader();
            return;
        }
        search.leave("It refused the stream");
        if (refused.getDetail().contains("limits.connections")) {
            search.former().makeRoom();
        }
        search.seekLater();
    }

    void broken(Connection from, Status status) {
        LOG.debug("{} has ended: {}", from, status);
        if (search.welcomed() != null) {
            from.session().cuts().cut(from.address(), status);
        }
        search.broken(from, status);
    }

    SessionMonitor monitor() {
        return monitor;
    }

    LeaderSearch search() {
        return search;
    }

    /** Stops the keep-alives of a connection that was abandoned. */
    void stopKeepAlives(String why) {
        Lease lease = session.lease();
        if (lease != null) {
            lease.endRest(now());
        }
        keepAlives.end(why);
        monitor.restEnded();
    }

    /** Handles the replacement of the client's cluster by another one. The session was lost with its cluster. */
    void replacedBy(String other) {
        cluster.replacedBy(other);
        if (closing) {
            closed.complete(null);
            return;
        }
        if (session.key() != null) {
            lose("the cluster " + other + " has replaced its cluster " + cluster.id() + ".");
        }
        var failure = cluster.unavailable(attempts); // now, because a later Welcome clears the reason
        session.refuse(() -> failure.apply(0));
        monitor.check(); // fails the calls that already wait
    }

    /** Replaces the session by a new one. Only the session thread does this. */
    void lose(String why) {
        Session lost = session;
        Session afterNext = lost.later();
        lost.handOver(successor);
        session = successor;
        successor = afterNext;
        lost.lose(why);
        LOG.warn("session lost session={} reason={}", lost.id(), why);
        notifier.report(SessionState.LOST);
        search.againFromHere("Its session is lost");
        search.former().close("Its session is lost");
    }
}
