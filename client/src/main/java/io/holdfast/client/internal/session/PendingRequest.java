// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.session;

import com.google.protobuf.MessageOrBuilder;
import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Outcome;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Request;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A request in progress, and the future of its completion.
 *
 * <p>A request gets its sequence number when it is sent. So the sequence numbers are in the order of sending, and a
 * request that is withdrawn before leaves no gap. Assignment of the number and withdrawal compete for one atomic
 * variable, so exactly one of them succeeds.
 *
 * <p>One thread at a time can {@link #await} a request. {@link #get} must not be used: a thread of a fork-join pool
 * could run other tasks of the pool there, which could enter a section that the thread has locked.
 */
public final class PendingRequest extends CompletableFuture<Completion> implements ForkJoinPool.ManagedBlocker {
    /** Kind of a request. Only commands are executed exactly once, and only waits can take long. */
    enum Sort {
        COMMAND,
        WAIT,
        QUERY,
        /**
         * A query of a cursor. It cannot be sent again over another stream, because the cursor ends with its stream.
         */
        CURSOR_QUERY
    }

    private static final long UNSENT = 0;
    private static final long WITHDRAWN = -1;

    private final Sort sort;
    private final Command.@Nullable Builder command;
    private final Query.@Nullable Builder query;
    private final AtomicLong number = new AtomicLong(UNSENT);
    private final AtomicBoolean inWindow = new AtomicBoolean(true);
    private volatile @Nullable Request request;
    private volatile @Nullable Consumer<Completion> recorder;
    private volatile @Nullable Refusal givenUp;
    /**
     * Time of submission. This field and the size are written before the request is added to the outbox, which
     * publishes them to the sending thread.
     */
    private long queuedAt;

    private int encodedBytes;
    private volatile @Nullable Thread waiting;
    /** Used only by the waiting thread, like the next field. */
    private long deadline;

    private boolean unbounded;

    private PendingRequest(Sort sort, Command.@Nullable Builder command, Query.@Nullable Builder query) {
        this.sort = sort;
        this.command = command;
        this.query = query;
    }

    /** Creates a command that completes immediately. */
    public static PendingRequest command(Command.Builder command) {
        return new PendingRequest(Sort.COMMAND, command, null);
    }

    /** Creates a command that the cluster may park. */
    public static PendingRequest waiting(Command.Builder command) {
        return new PendingRequest(Sort.WAIT, command, null);
    }

    public static PendingRequest query(Query.Builder query) {
        return new PendingRequest(Sort.QUERY, null, query);
    }

    /** Creates a query of a cursor. */
    public static PendingRequest cursorQuery(Query.Builder query) {
        return new PendingRequest(Sort.CURSOR_QUERY, null, query);
    }

    /** Returns the command or the query. */
    MessageOrBuilder content() {
        return command != null ? command : Objects.requireNonNull(query);
    }

    Sort sort() {
        return sort;
    }

    boolean isQuery() {
        return query != null;
    }

    boolean guarded() {
        return command != null && command.getGuardsCount() > 0;
    }

    /**
     * Returns the sequence number of a command, or the id of a query. The number is not positive if the request was not
     * sent.
     */
    long number() {
        return number.get();
    }

    /**
     * Records the time of submission and the size. If the request cannot be encoded, this fails in the calling thread.
     */
    void queued(long now) {
        queuedAt = now;
        if (command != null) {
            encodedBytes = command.build().getSerializedSize();
        } else if (query != null) {
            encodedBytes = query.build().getSerializedSize();
        }
    }

    /** Returns the time of submission, according to the session's clock. */
    long queuedAt() {
        return queuedAt;
    }

    /** Assigns the sequence number. Returns false if the request was withdrawn and must not be sent. */
    boolean assign(long assigned) {
        return number.compareAndSet(UNSENT, assigned);
    }

    /** Withdraws the request. Returns false if it was already sent, or is about to be. */
    boolean withdraw() {
        return number.compareAndSet(UNSENT, WITHDRAWN);
    }

    /** Records that the request no longer occupies the window. Returns false if this was already recorded. */
    boolean leaveWindow() {
        return inWindow.compareAndSet(true, false);
    }

    /**
     * Runs a task when the request completes, in the completing thread, or immediately if it is complete. The task must
     * not block or throw exceptions.
     */
    @SuppressWarnings("FutureReturnValueIgnored") // the tasks do not throw
    public void onCompletion(Consumer<Completion> task) {
        thenAccept(task);
    }

    /** Sets a task that gets the completion before any caller. The request must not be submitted yet. */
    public void recordWith(Consumer<Completion> task) {
        recorder = task;
    }

    /** Runs that task, unless it has already run without an error. */
    public void record(Completion completion) {
        Consumer<Completion> task = recorder == null ? null : takeRecorder();
        if (task != null) {
            try {
                task.accept(completion);
            } catch (Throwable e) {
                recorder = task;
                throw e;
            }
        }
    }

    private synchronized @Nullable Consumer<Completion> takeRecorder() {
        Consumer<Completion> task = recorder;
        recorder = null;
        return task;
    }

    /** Records the completion as soon as it arrives. */
    void arrived(Completion completion) {
        try {
            record(completion);
        } catch (Throwable e) {
            // Memory is exhausted, for example. The request must complete, and a caller that waits records it again.
        }
    }

    /** Has the {@link #placeholder} sent from now on, and reports its refusal with this text. */
    void giveUp(String reason) {
        givenUp = Refusal.newBuilder()
                .setCode(RefusalCode.INVALID_ARGUMENT)
                .setDetail(reason)
                .build();
    }

    boolean isGivenUp() {
        return givenUp != null;
    }

    /**
     * Returns a message with the number of this request and no operation, so that the sequence has no gap. The cluster
     * refuses it, or returns the outcome of the command if that has arrived after all.
     */
    Request placeholder() {
        Request.Builder empty = request().toBuilder();
        if (isQuery()) {
            empty.getQueryBuilder().clearQuestion();
        } else {
            empty.getCommandBuilder().clearOperation().clearGuards();
        }
        return empty.build();
    }

    private static Completion withReason(Completion result, Refusal reason) {
        if (result instanceof Completion.CommandOutcome decided
                && decided.outcome().getRefused().getCode() == RefusalCode.UNSUPPORTED) {
            return new Completion.CommandOutcome(
                    Outcome.newBuilder().setRefused(reason).build());
        }
        if (result instanceof Completion.QueryAnswer answered
                && answered.received().hasRefused()) {
            return new Completion.QueryAnswer(
                    Answer.newBuilder().setRefused(reason).build());
        }
        return result;
    }

    @Override
    public boolean complete(Completion result) {
        Refusal reason = givenUp;
        Completion completion = reason == null ? result : withReason(result, reason);
        arrived(completion);
        boolean first = super.complete(completion);
        Thread thread = waiting;
        if (thread != null) {
            LockSupport.unpark(thread);
        }
        return first;
    }

    /**
     * Waits until the request is complete.
     *
     * @throws InterruptedException if the thread is interrupted first
     */
    public Completion await() throws InterruptedException {
        unbounded = true;
        blockThread();
        return join();
    }

    /**
     * Waits like {@link #await()}, at most for the given time.
     *
     * @throws TimeoutException if the request is not complete in time
     */
    public Completion await(long nanos) throws InterruptedException, TimeoutException {
        unbounded = false;
        deadline = System.nanoTime() + nanos;
        blockThread();
        if (!isDone()) {
            throw new TimeoutException();
        }
        return join();
    }

    /** Waits until the request is complete. An interrupt does not end the wait, and the interrupt status is kept. */
    public Completion awaitUninterruptibly() {
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    return await();
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Returns the size of the encoded request in bytes, without its sequence number and its acknowledgements. */
    int encodedBytes() {
        return encodedBytes;
    }

    /** Creates the message. This happens once, so that the same message is sent again after a reconnect. */
    Request build(Acknowledgements received) {
        Request.Builder built = Request.newBuilder();
        if (command != null) {
            command.setSequence(number.get());
            received.drainTo(command);
            built.setCommand(command);
        } else if (query != null) {
            built.setQuery(query.setId(number.get()));
        }
        Request result = built.build();
        request = result;
        return result;
    }

    /** Returns the message. The request must have been built. */
    Request request() {
        Request built = request;
        if (built == null) {
            throw new IllegalStateException("not built yet");
        }
        return built;
    }

    private void blockThread() throws InterruptedException {
        waiting = Thread.currentThread();
        try {
            if (Thread.currentThread() instanceof ForkJoinWorkerThread) {
                blockInPool();
            }
            while (!isReleasable()) {
                block();
            }
        } finally {
            waiting = null;
        }
        if (!isDone() && Thread.interrupted()) {
            throw new InterruptedException();
        }
    }

    /** Blocks the thread, and lets its fork-join pool start another thread if possible. */
    private void blockInPool() throws InterruptedException {
        try {
            ForkJoinPool.managedBlock(this);
        } catch (RejectedExecutionException | OutOfMemoryError e) {
            // The pool cannot start another thread, because of its limit or exhausted memory. Block without a
            // replacement.
        }
    }

    /** Parks the waiting thread. Called by fork-join pools. */
    @Override
    public boolean block() {
        if (!isReleasable()) {
            if (unbounded) {
                LockSupport.park(this);
            } else {
                LockSupport.parkNanos(this, deadline - System.nanoTime());
            }
        }
        return isReleasable();
    }

    /** Returns whether the thread can stop waiting. Called by fork-join pools. */
    @Override
    public boolean isReleasable() {
        return isDone() || Thread.currentThread().isInterrupted() || (!unbounded && deadline - System.nanoTime() <= 0);
    }
}
