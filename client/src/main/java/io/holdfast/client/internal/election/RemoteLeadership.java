// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.election;

import io.holdfast.client.election.Leadership;
import io.holdfast.client.errors.ClientClosedException;
import io.holdfast.client.errors.ObjectDeletedException;
import io.holdfast.client.errors.PermissionDeniedException;
import io.holdfast.client.errors.SessionLostException;
import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.command.TypedCommand;
import io.holdfast.client.internal.command.WaitCommand;
import io.holdfast.client.internal.command.WaitPolicy;
import io.holdfast.client.internal.concurrent.CallFuture;
import io.holdfast.client.internal.concurrent.Timeouts;
import io.holdfast.client.internal.session.Session;
import io.holdfast.client.internal.session.SessionKeeper;
import io.holdfast.client.internal.session.SessionState;
import io.holdfast.client.object.Guard;
import io.holdfast.protocol.v1.ElectionAwaitEnd;
import io.holdfast.protocol.v1.ElectionCommand;
import io.holdfast.protocol.v1.ElectionProclaim;
import io.holdfast.protocol.v1.ElectionResign;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One term. Only the outcome of the client's own campaign creates it, and nothing revives it. It begins when the
 * session is first seen as connected, and ends with the next suspension, however short.
 *
 * <p>Its futures complete in any thread of the client, so their tasks must not block or run code of the application.
 */
final class RemoteLeadership<V> implements Leadership<V> {
    /** Time between two checks of the lease, so that waits for the end return. It is a part of the lock delay. */
    private static final long CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final RemoteElection<V> election;
    private final CommandExecutor executor;
    private final SessionKeeper keeper;
    private final Session session;
    private final long token;
    private final CompletableFuture<Boolean> begun = new CompletableFuture<>();
    private final CompletableFuture<@Nullable Void> ended = new CompletableFuture<>();

    /** True after the cluster has answered a resignation. */
    private volatile boolean resigned;

    /** {@link Session#lateAnswers} at the beginning of the term. */
    private volatile long lateAnswers;

    RemoteLeadership(RemoteElection<V> election, CommandExecutor executor, Session session, long token) {
        this.election = election;
        this.executor = executor.boundTo(session);
        this.keeper = executor.client().keeper();
        this.session = session;
        this.token = token;
    }

    /**
     * Begins to follow the term, and returns a future that completes when the term has begun or ended. The outcome of a
     * campaign may arrive before the first keep-alive of a new connection is answered. That must not end the term.
     *
     * @param isLate whether the campaign's timeout has passed; a term that cannot begin by then is resigned, and the
     *     result is false
     */
    CompletableFuture<Boolean> begin(BooleanSupplier isLate) {
        ElectionCommand.Builder awaitEnd = ElectionCommand.newBuilder()
                .setAwaitEnd(ElectionAwaitEnd.newBuilder().setToken(token));
        try {
            // Any completion ends the term: without this wait, the leader would not learn that it is deposed.
            CompletableFuture<Boolean> _ = executor.awaitAsync(WaitCommand.of(
                            WaitPolicy.SIGNAL, WaitCommand.UNBOUNDED, nanos -> {}, () -> election.command(awaitEnd))
                    .recordedBy((completion, of) -> end()));
            check(isLate);
        } catch (Throwable e) { // for example if memory is exhausted
            giveBack();
            throw e;
        }
        return begun;
    }

    private void check(BooleanSupplier isLate) {
        if (begun.isDone()) {
            var _ = isLeader();
        } else if (isConnected()) {
            lateAnswers = session.lateAnswers();
            begun.complete(true);
        } else if (isLate.getAsBoolean()) {
            begun.complete(false);
            giveBack();
        }
        if (!ended.isDone()) {
            keeper.later(() -> check(isLate), CHECK_NANOS);
        }
    }

    /** A client that closes has a valid lease until the cluster answers, but the cluster elects the successor first. */
    private boolean isConnected() {
        return !keeper.isClosing() && session.state() == SessionState.CONNECTED;
    }

    /** Ends the term in this client. */
    void end() {
        ended.complete(null);
        begun.complete(true);
    }

    /** Runs a task when the term has ended in this client. */
    @SuppressWarnings("FutureReturnValueIgnored") // the tasks do not throw
    void onEnd(Runnable task) {
        ended.thenRun(task);
    }

    @Override
    public long token() {
        return token;
    }

    @Override
    public Guard guard() {
        return new Guard(election.id(), token);
    }

    @Override
    public boolean isLeader() {
        if (!isConnected() || session.lateAnswers() != lateAnswers) {
            end();
        }
        return !ended.isDone();
    }

    @Override
    public void proclaim(V value) {
        executor.execute(proclaimCommand(value));
    }

    @Override
    public CompletableFuture<@Nullable Void> proclaimAsync(V value) {
        return executor.executeAsync(proclaimCommand(value));
    }

    private TypedCommand<@Nullable Void> proclaimCommand(V value) {
        ElectionProclaim.Builder proclaim =
                ElectionProclaim.newBuilder().setToken(token).setValue(election.encode(value));
        return new TypedCommand<>(election.command(ElectionCommand.newBuilder().setProclaim(proclaim)), reply -> null);
    }

    @Override
    public void awaitEnd() throws InterruptedException {
        var _ = awaitEnd(Duration.ofNanos(Long.MAX_VALUE));
    }

    @Override
    public boolean awaitEnd(Duration timeout) throws InterruptedException {
        try {
            ended.get(Timeouts.nanos(timeout), TimeUnit.NANOSECONDS);
            return true;
        } catch (TimeoutException e) {
            return !isLeader();
        } catch (ExecutionException e) {
            throw new IllegalStateException("the future never fails", e);
        }
    }

    @Override
    public CompletableFuture<@Nullable Void> awaitEndAsync() {
        CompletableFuture<@Nullable Void> result = new CallFuture<>();
        onEnd(() -> executor.callbacks().callListener(() -> result.complete(null)));
        return result;
    }

    @Override
    public void resign() {
        end(); // first, because the successor may be elected before the answer arrives
        if (!resigned) {
            try {
                executor.execute(resignCommand());
            } catch (RuntimeException e) {
                rethrowUnlessEnded(e);
            }
            resigned = true;
        }
    }

    @Override
    public CompletableFuture<@Nullable Void> resignAsync() {
        end();
        return executor.executeAsync(resignCommand()).handle((nothing, error) -> answered(error));
    }

    private @Nullable Void answered(@Nullable Throwable error) {
        if (error instanceof RuntimeException e) {
            rethrowUnlessEnded(e);
        } else if (error != null) {
            throw new CompletionException(error);
        }
        resigned = true;
        return null;
    }

    /** A leader may resign without a right, so a denial also proves that the term has ended. */
    private static void rethrowUnlessEnded(RuntimeException e) {
        if (!(e instanceof SessionLostException
                || e instanceof ClientClosedException
                || e instanceof ObjectDeletedException
                || e instanceof PermissionDeniedException)) {
            throw e;
        }
    }

    /** Resigns without waiting for the result. Does not block. */
    void giveBack() {
        end();
        if (!resigned) {
            executor.executeInBackground(this::resignCommand);
        }
    }

    private TypedCommand<@Nullable Void> resignCommand() {
        ElectionResign.Builder resign = ElectionResign.newBuilder().setToken(token);
        return new TypedCommand<>(election.command(ElectionCommand.newBuilder().setResign(resign)), reply -> null);
    }

    @Override
    public void close() {
        resign();
    }

    @Override
    public String toString() {
        return "Leadership[" + election + ", token " + token + (ended.isDone() ? ", ended]" : "]");
    }
}
