// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.command;

import io.holdfast.client.errors.SessionLostException;
import io.holdfast.client.internal.concurrent.CallFuture;
import io.holdfast.client.internal.concurrent.Callbacks;
import io.holdfast.client.internal.concurrent.StackSpace;
import io.holdfast.client.internal.session.PendingRequest;
import io.holdfast.client.internal.session.Session;
import io.holdfast.client.internal.session.SessionKeeper;
import io.holdfast.client.internal.session.SessionLimits;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.object.Guard;
import io.holdfast.client.object.StaleAnswer;
import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Query;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Executes the commands and queries of shared objects.
 *
 * <p>A blocking call is sent from the calling thread, and the transport's thread wakes that thread when the result
 * arrives. So there is no handover between threads. The future of an asynchronous call is completed on the callback
 * executor, so that code of the application never runs on a thread that maintains the session.
 *
 * <p>An interrupt does not end a call, because a call ends soon, at the latest with the session. The interrupt status
 * is kept. Only {@link #await} can be interrupted.
 *
 * <p>An error in the calling thread, including a {@link StackOverflowError}, affects only its own call; see {@link
 * StackSpace} and {@code Sender}.
 */
public final class CommandExecutor {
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
        var _ = context.idOf(held.lock());
        CommandExecutor guarded = guarded(held::guard);
        Session owner = held instanceof SessionOwned owned ? owned.owner() : null;
        return owner == null ? guarded : guarded.boundTo(owner);
    }

    /** Returns an executor without guards, for commands that give something back. */
    public CommandExecutor unguarded() {
        return new CommandExecutor(context, List.of(), bound);
    }

    /** Returns an executor for one session. If that session is lost, calls fail and do not use the next one. */
    public CommandExecutor boundTo(Session session) {
        return new CommandExecutor(context, guards, session);
    }

    /** Returns an executor without guards for any session, for reads that are repeated after a lost session. */
    public CommandExecutor unbound() {
        return new CommandExecutor(context, List.of(), null);
    }

    /** Returns an executor for the client's own work, whose futures do not wait for the callback executor. */
    public CommandExecutor onOwnThreads() {
        ClientContext own =
                new ClientContext(keeper, context.callbacks().onOwnThreads(), context.staleReads(), context.state());
        return new CommandExecutor(own, guards, bound);
    }

    /** Returns the only session of this executor; null if it uses any. */
    public @Nullable Session boundSession() {
        return bound;
    }

    /** Returns the session that a call would use now. */
    public Session currentSession() {
        return session();
    }

    /** Adds the guards of this executor to a command that is a step of a transaction, and returns the command. */
    public Command.Builder withGuards(Command.Builder step) {
        return guarded(step);
    }

    // ---- other parts of the client ------------------------------------------------------------------

    /** Returns the parts of the client that all its executors share. */
    public ClientContext client() {
        return context;
    }

    /** Returns the runner of the application's code. */
    public CallbackDispatcher callbacks() {
        return context.callbacks();
    }

    /** Returns the reads that need several queries. */
    public PagedReads reads() {
        return new PagedReads(this);
    }

    /** Returns the limits of the current session. */
    public SessionLimits limits() {
        return session().limits();
    }

    // ---- commands -----------------------------------------------------------------------------------

    /** Executes a command and returns its result. */
    public <T extends @Nullable Object> T execute(TypedCommand<T> command) {
        return command.reader()
                .apply(submit(command, false).awaitUninterruptibly().reply());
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
        CompletableFuture<T> future = new CallFuture<>();
        PendingRequest pending = submit(command, true);
        pending.onCompletion(completion -> context.callbacks().complete(future, completion::reply, command.reader()));
        return future;
    }

    /**
     * Sends a command. The returned task waits for its completion, and throws an exception if the cluster refuses it.
     */
    public Runnable begin(TypedCommand<?> command) {
        PendingRequest pending = submit(command, false);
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
        var _ = session().submit(unguarded, false); // last, so that nothing can fail after it was sent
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

    /** Sends a query. The returned function waits for its answer, and throws an exception if it is refused. */
    public Supplier<Answer> beginQuery(Query.Builder query) {
        PendingRequest pending = session().submit(PendingRequest.query(query), false);
        return () -> pending.awaitUninterruptibly().answer();
    }

    /** Sends a query without blocking. */
    public <T extends @Nullable Object> CompletableFuture<T> queryAsync(TypedQuery<T> query) {
        CompletableFuture<T> future = new CallFuture<>();
        PendingRequest pending = session().submit(PendingRequest.query(query.query()), true);
        pending.onCompletion(completion -> context.callbacks().complete(future, completion::answer, query.reader()));
        return future;
    }

    /** Sends a query to any node, which answers from its own state. */
    public <T extends @Nullable Object> StaleAnswer<T> queryStale(TypedQuery<T> query) {
        StackSpace.requireToSend();
        return context.staleReads().query(query);
    }

    // ---- waits --------------------------------------------------------------------------------------

    /**
     * Waits until the command succeeds or times out, or the thread is interrupted. A command that was not sent yet then
     * ends immediately. If the command succeeds in spite of an interrupt, the method returns its result and sets the
     * interrupt status.
     *
     * @throws InterruptedException if the thread was interrupted and has obtained nothing
     * @throws SessionLostException if the session was lost before the cluster answered
     */
    public <T extends @Nullable Object> T await(WaitCommand<T> wait) throws InterruptedException {
        if (Thread.currentThread().isInterrupted()) {
            throw PendingWait.interrupted(wait, true);
        }
        return begin(wait, false).interruptibly();
    }

    /** Waits until the cluster ends the wait. The interrupt status is kept. */
    public <T extends @Nullable Object> T awaitUninterruptibly(WaitCommand<T> wait) {
        return begin(wait, false).uninterruptibly();
    }

    /** Waits without blocking. If the application cancels or completes the future, the client cancels the command. */
    public <T extends @Nullable Object> CompletableFuture<T> awaitAsync(WaitCommand<T> wait) {
        return begin(wait, true).future();
    }

    private <T extends @Nullable Object> PendingWait<T> begin(WaitCommand<T> wait, boolean async) {
        Session session = session();
        Command.Builder command = guarded(wait.command());
        PendingRequest pending = wait.mayPark() ? PendingRequest.waiting(command) : PendingRequest.command(command);
        record(pending, wait.recorder(), session);
        PendingWait<T> pendingWait = new PendingWait<>(wait, session, pending, keeper, context.callbacks());
        session.submitWait(pending, async); // last, because a wait that was submitted must be awaited or abandoned
        return pendingWait;
    }

    // ---- requests -----------------------------------------------------------------------------------

    Session session() {
        Session only = bound;
        return only == null ? keeper.session() : only;
    }

    private PendingRequest submit(TypedCommand<?> command, boolean async) {
        Session session = session();
        PendingRequest pending = PendingRequest.command(guarded(command.command()));
        record(pending, command.recorder(), session);
        return session.submit(pending, async);
    }

    private static void record(PendingRequest pending, @Nullable Recorder recorder, Session session) {
        if (recorder != null) {
            pending.recordWith(completion -> recorder.record(completion, session));
        }
    }

    private Command.Builder guarded(Command.Builder command) {
        for (Supplier<Guard> each : guards) {
            Guard guard = each.get();
            command.addGuardsBuilder().setLock(guard.lock()).setToken(guard.token());
        }
        return command;
    }
}
