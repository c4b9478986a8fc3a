// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.command;

import io.holdfast.client.errors.SessionLostException;
import io.holdfast.client.internal.concurrent.Callbacks;
import io.holdfast.client.internal.concurrent.StackSpace;
import io.holdfast.client.internal.session.Completion;
import io.holdfast.client.internal.session.CursorLostException;
import io.holdfast.client.internal.session.PendingRequest;
import io.holdfast.client.internal.session.Session;
import io.holdfast.client.internal.session.SessionKeeper;
import io.holdfast.client.internal.session.SessionLimits;
import io.holdfast.client.internal.session.WithdrawnException;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.object.Guard;
import io.holdfast.client.object.SharedObject;
import io.holdfast.client.object.StaleAnswer;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.OpenCursor;
import io.holdfast.protocol.v1.Query;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Executes the commands and queries of shared objects.
 *
 * <p>A blocking call is sent from the calling thread, and the transport's thread wakes that thread when the result
 * arrives. So there is no handover between threads. The future of an asynchronous call is completed on the callback
 * executor, so that code of the application never runs on a thread that maintains the session.
 *
 * <p>An interrupt does not end a call, because a call ends soon, at the latest with the session. The interrupt status
 * is kept. A {@link WaitCommand} can be interrupted.
 *
 * <p>An error in the calling thread, including a {@link StackOverflowError}, affects only its own call; see {@link
 * StackSpace} and {@code Sender}.
 */
public final class CommandExecutor {
    // This file is long because it is the one interface between all kinds and the session. The mechanisms are in
    // PendingWait, ReadCursor and CallbackDispatcher.
    private static final Logger LOG = LoggerFactory.getLogger(CommandExecutor.class);
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final SessionKeeper keeper;
    private final ClientContext context;
    private final List<Supplier<Guard>> guards;
    private final @Nullable Session bound;

    /** Creates the executor of a client. */
    public CommandExecutor(SessionKeeper keeper, Callbacks callbacks, StaleReads staleReads) {
        this(new ClientContext(keeper, new CallbackDispatcher(keeper, callbacks), staleReads), List.of(), null);
    }

    private CommandExecutor(ClientContext context, List<Supplier<Guard>> guards, @Nullable Session bound) {
        this.keeper = context.keeper();
        this.context = context;
        this.guards = guards;
        this.bound = bound;
    }

    // ---- variants -----------------------------------------------------------------------------------

    /** Returns an executor whose commands also carry this guard. */
    public CommandExecutor guarded(Guard guard) {
        return guarded(() -> guard);
    }

    /** Returns an executor whose commands also carry a guard, which is requested for each command. */
    public CommandExecutor guarded(Supplier<Guard> guard) {
        List<Supplier<Guard>> all =
                Stream.concat(guards.stream(), Stream.of(guard)).toList();
        return new CommandExecutor(context, all, bound);
    }

    /**
     * Returns an executor whose commands take effect only while the handle holds its lock.
     *
     * @throws IllegalArgumentException if the lock is in another cluster
     */
    public CommandExecutor guardedBy(LockHandle held) {
        long unused = idOf(held.lock());
        CommandExecutor guarded = guarded(held::guard);
        Session owner = held instanceof SessionOwned owned ? owned.owner() : null;
        return owner == null ? guarded : guarded.boundTo(owner);
    }

    /** Returns an executor for one session. If that session is lost, calls fail and do not use the next one. */
    public CommandExecutor boundTo(Session session) {
        return new CommandExecutor(context, guards, session);
    }

    // ---- the client and its cluster -----------------------------------------------------------------

    /**
     * Returns whether the other executor belongs to the same cluster, so that equal ids refer to the same object. If a
     * cluster has no id, the method compares the addresses that the clients know.
     */
    public boolean sharesClusterWith(CommandExecutor other) {
        String own = keeper.cluster().id();
        String others = other.keeper.cluster().id();
        if (!own.isEmpty() && !others.isEmpty()) {
            return own.equals(others);
        }
        return keeper == other.keeper || !Collections.disjoint(keeper.addresses(), other.keeper.addresses());
    }

    /** Returns the id of the cluster, or an empty string if it has none. */
    public String clusterId() {
        return keeper.cluster().id();
    }

    /**
     * Returns the id of an object for a command.
     *
     * @throws IllegalArgumentException if the object is in another cluster, where its id refers to another object
     */
    public long idOf(SharedObject object) {
        if (keeper.cluster().isOther(object.clusterId())) {
            throw new IllegalArgumentException("The object " + new ObjectRef(object.id(), object.name())
                    + " is in the cluster " + object.clusterId() + ", not in " + clusterId()
                    + ". Use an object that a client of this cluster has opened.");
        }
        return object.id();
    }

    /** Returns the limits of the current session. */
    public SessionLimits limits() {
        return session().limits();
    }

    /** Returns the only instance of the class within this client, for example the record of its locks. */
    public <T> T clientState(Class<T> type, Supplier<T> creator) {
        return context.state(type, creator);
    }

    // ---- commands -----------------------------------------------------------------------------------

    /** Executes a command and returns its result. */
    public <T extends @Nullable Object> T execute(TypedCommand<T> command) {
        return command.reader()
                .apply(session()
                        .submit(pending(command), false)
                        .awaitUninterruptibly()
                        .reply());
    }

    /**
     * Executes a command. If its session is lost, executes it again in the next session, so it may take effect twice.
     */
    public <T extends @Nullable Object> T executeInAnySession(Supplier<TypedCommand<T>> command) {
        while (true) {
            try {
                return execute(command.get());
            } catch (SessionLostException e) {
                if (bound != null) {
                    throw e;
                }
            }
        }
    }

    /** Executes a command without blocking. */
    public <T extends @Nullable Object> CompletableFuture<T> executeAsync(TypedCommand<T> command) {
        CompletableFuture<T> future = new CompletableFuture<>();
        PendingRequest pending = session().submit(pending(command), true);
        pending.onCompletion(completion -> context.callbacks().complete(future, completion::reply, command.reader()));
        return future;
    }

    /**
     * Sends a command. The returned task waits for its completion, and throws an exception if the cluster refuses it.
     */
    public Runnable begin(TypedCommand<?> command) {
        PendingRequest pending = session().submit(pending(command), false);
        return () -> pending.awaitUninterruptibly().reply();
    }

    /**
     * Executes a command whose result is not needed, but which must take effect, for example a release. Does not block.
     *
     * <p>If the cluster refuses the command because a resource is exhausted, it is sent again. The command carries no
     * guards, because it must return a grant even if the guards are stale.
     */
    public void executeInBackground(Supplier<? extends TypedCommand<?>> command) {
        PendingRequest unguarded = PendingRequest.command(command.get().command());
        unguarded.onCompletion(completion -> {
            if (completion.isTransient()) {
                keeper.later(() -> executeInBackground(command), RETRY_NANOS);
            }
        });
        PendingRequest unused = session().submit(unguarded, false); // last, so that nothing can fail after it was sent
    }

    // ---- queries ------------------------------------------------------------------------------------

    /** Sends a query and returns its result. */
    public <T extends @Nullable Object> T query(TypedQuery<T> query) {
        return query.reader()
                .apply(session()
                        .submit(PendingRequest.query(query.query()), false)
                        .awaitUninterruptibly()
                        .answer());
    }

    /** Sends a query without blocking. */
    public <T extends @Nullable Object> CompletableFuture<T> queryAsync(TypedQuery<T> query) {
        CompletableFuture<T> future = new CompletableFuture<>();
        PendingRequest pending = session().submit(PendingRequest.query(query.query()), true);
        pending.onCompletion(completion -> context.callbacks().complete(future, completion::answer, query.reader()));
        return future;
    }

    /** Sends a query to any node, which answers from its own state. */
    public <T extends @Nullable Object> StaleAnswer<T> queryStale(TypedQuery<T> query) {
        StackSpace.requireToSend();
        return context.staleReads().query(query);
    }

    /**
     * Opens a cursor on the current state, which includes all earlier writes of the session.
     *
     * @throws io.holdfast.client.errors.ResourceExhaustedException if the session or the leader has too many open
     *     cursors
     */
    public ReadCursor openCursor() {
        Session session = session();
        Query.Builder query = Query.newBuilder().setOpenCursor(OpenCursor.getDefaultInstance());
        Completion completion =
                session.submit(PendingRequest.query(query), false).awaitUninterruptibly();
        return new ReadCursor(session, completion.answer().getCursor().getCursor());
    }

    /**
     * Reads the state at one point in time with several queries.
     *
     * @param read is called again if its cursor is lost, for example because the leader has changed. It must have no
     *     side effects
     */
    public <T extends @Nullable Object> T inOneInstant(Function<ReadCursor, T> read) {
        while (true) {
            try (ReadCursor cursor = openCursor()) {
                return read.apply(cursor);
            } catch (CursorLostException e) {
                LOG.debug("cursor lost; reading again", e);
            }
        }
    }

    /** Executes a read whose result may not fit into one answer. The result shows one point in time. */
    public <A, T extends @Nullable Object> T read(PagedRead<A, T> read) {
        A first = query(read.first());
        return read.isAll().test(first) ? read.reader().apply(first) : inOneInstant(read.further());
    }

    /**
     * Executes a read like {@link #read}, without blocking. If one answer is not enough, it uses {@link #supplyAsync}.
     */
    public <A, T extends @Nullable Object> CompletableFuture<T> readAsync(PagedRead<A, T> read) {
        return queryAsync(read.first())
                .thenCompose(first -> read.isAll().test(first)
                        ? CompletableFuture.completedFuture(read.reader().apply(first))
                        : supplyAsync(() -> inOneInstant(read.further())));
    }

    // ---- waits --------------------------------------------------------------------------------------

    /**
     * Waits for a grant. An interrupt, or a timeout that the cluster has not reported, cancels the command. A command
     * that was not sent yet ends immediately. Otherwise this method waits for the decision of the cluster. If the grant
     * came before the cancellation, the method returns it, and sets the interrupt status after an interrupt.
     *
     * @return the grant, or {@link WaitCommand#timedOut} if nothing was granted
     * @throws InterruptedException if the thread was interrupted and nothing was granted
     * @throws SessionLostException if the session was lost before the cluster answered
     */
    public <T extends @Nullable Object> T await(WaitCommand<T> wait) throws InterruptedException {
        requireNotInterrupted();
        return begin(wait, false).interruptibly();
    }

    /**
     * Waits for an event that grants nothing. An interrupt ends the call immediately, because no result can be lost.
     */
    public <T extends @Nullable Object> T observe(WaitCommand<T> wait) throws InterruptedException {
        requireNotInterrupted();
        return begin(wait, false).observed();
    }

    private static void requireNotInterrupted() throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
    }

    /** Waits for a grant. Neither an interrupt nor the client ends the wait. The interrupt status is kept. */
    public <T extends @Nullable Object> T awaitUninterruptibly(WaitCommand<T> wait) {
        return begin(wait, false).uninterruptibly();
    }

    /**
     * Waits for an outcome that the caller must know. An interrupt asks the cluster once to end the wait. The method
     * still waits for the outcome, and then sets the interrupt status.
     *
     * @throws WithdrawnException if the interrupt came before the command was sent; it has no effect
     */
    public <T extends @Nullable Object> T awaitOutcome(WaitCommand<T> wait) {
        return begin(wait, false).outcome();
    }

    /**
     * Waits for a grant without blocking. The value {@link WaitCommand#timedOut} means that nothing was granted. A
     * future that the application cancels or completes ends immediately. The client then cancels the command, and
     * returns a grant that came earlier.
     */
    public <T extends @Nullable Object> CompletableFuture<T> awaitAsync(WaitCommand<T> wait) {
        return awaitAsync(wait, () -> {});
    }

    /**
     * Waits like {@link #awaitAsync(WaitCommand)}.
     *
     * @param whenWithdrawn runs if the future was cancelled before the command was sent, so that the cluster does not
     *     know of it
     */
    public <T extends @Nullable Object> CompletableFuture<T> awaitAsync(WaitCommand<T> wait, Runnable whenWithdrawn) {
        PendingWait<T> pendingWait = begin(wait, true);
        pendingWait.pending().onCompletion(completion -> {
            if (completion.isWithdrawn()) {
                whenWithdrawn.run();
            }
        });
        return pendingWait.future();
    }

    /**
     * Waits like {@link #awaitOutcome}, without blocking. Cancelling the future asks the cluster to end the wait, and
     * the future is completed with the decision of the cluster.
     */
    public <T extends @Nullable Object> CompletableFuture<T> awaitOutcomeAsync(WaitCommand<T> wait) {
        return begin(wait, true).outcomeFuture();
    }

    private <T extends @Nullable Object> PendingWait<T> begin(WaitCommand<T> wait, boolean async) {
        Session session = session();
        PendingRequest pending = pending(wait);
        PendingWait<T> pendingWait = new PendingWait<>(wait, session, pending, keeper, context.callbacks());
        session.submitWait(pending, async); // last, because a wait that was submitted must be awaited or abandoned
        return pendingWait;
    }

    // ---- callbacks ----------------------------------------------------------------------------------

    /**
     * Runs a function that makes several calls on the callback executor. It occupies a thread until it returns. This is
     * the asynchronous variant of reads with many pages and of compare-and-set loops. Cancelling the future does not
     * stop the function.
     */
    public <T extends @Nullable Object> CompletableFuture<T> supplyAsync(Supplier<T> function) {
        return context.callbacks().supplyAsync(function);
    }

    /** Runs a function like {@link #supplyAsync}, without a result. */
    public CompletableFuture<@Nullable Void> runAsync(Runnable function) {
        return supplyAsync(() -> {
            function.run();
            return null;
        });
    }

    /**
     * Runs a task on the callback executor.
     *
     * @param rejected receives the exception if the application's executor rejects the task, on a thread of the client
     */
    public void callback(Runnable task, Consumer<Throwable> rejected) {
        context.callbacks().dispatch(task, rejected);
    }

    // ---- requests -----------------------------------------------------------------------------------

    private Session session() {
        Session only = bound;
        return only == null ? keeper.session() : only;
    }

    private PendingRequest pending(TypedCommand<?> command) {
        return PendingRequest.command(guarded(command.command()));
    }

    private PendingRequest pending(WaitCommand<?> wait) {
        Command.Builder command = guarded(wait.command());
        return wait.mayPark() ? PendingRequest.waiting(command) : PendingRequest.command(command);
    }

    private Command.Builder guarded(Command.Builder command) {
        for (Supplier<Guard> each : guards) {
            Guard guard = each.get();
            command.addGuardsBuilder().setLock(guard.lock()).setToken(guard.token());
        }
        return command;
    }
}
