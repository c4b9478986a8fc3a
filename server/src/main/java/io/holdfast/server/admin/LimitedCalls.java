// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.admin;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.holdfast.server.access.FairTasks;
import io.holdfast.server.access.UserShares;
import io.holdfast.server.metrics.LimitMetrics;
import io.holdfast.server.raft.LimitReachedException;
import io.holdfast.server.threads.NodeThreads;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the calls of one type on their own threads, and refuses calls above a limit with RESOURCE_EXHAUSTED.
 *
 * <p>A call counts until gRPC has closed it, not only until it is answered, because an answer that the client does not
 * read uses memory. No method blocks.
 */
final class LimitedCalls {
    private static final long IDLE_SECONDS = 10;

    private final String what;
    private final String limitName;
    private final int limit;
    private final LimitMetrics metrics;
    private final UserShares inFlight;
    private final FairTasks threads;

    /** Task whose failure is reported to the caller. */
    interface Task<T> {
        T run() throws IOException;
    }

    /**
     * @param threadName the name of each thread
     * @param threadCount number of threads that run calls; other calls wait for a thread
     * @param what the name of the calls in refusals, for example {@code stale reads}
     * @param limitName the name of the limit in refusals
     * @param limit maximum number of calls in flight, without the reserve of {@link UserShares}
     */
    LimitedCalls(String threadName, int threadCount, String what, String limitName, int limit, LimitMetrics metrics) {
        this.what = what;
        this.limitName = limitName;
        this.limit = limit;
        this.metrics = metrics;
        this.inFlight = new UserShares(limit);
        // The limit bounds the queue.
        this.threads = new FairTasks(
                NodeThreads.pool(threadName, Math.min(limit, threadCount), Duration.ofSeconds(IDLE_SECONDS)));
        metrics.watch(limitName, limit, inFlight, UserShares::used);
    }

    /** Answers the call with the result of the task, or with its failure. */
    <T> void run(StreamObserver<T> caller, Task<T> task) {
        answer(caller, () -> {
            CompletableFuture<T> result = new CompletableFuture<>();
            threads.execute(CallGuard.user(), () -> run(caller, task, result));
            return result;
        });
    }

    private static <T> void run(StreamObserver<T> caller, Task<T> task, CompletableFuture<T> result) {
        if (call(caller).isCancelled()) {
            result.completeExceptionally(new IllegalStateException("the client has cancelled the call"));
            return;
        }
        try {
            result.complete(task.run());
        } catch (IOException | RuntimeException e) {
            result.completeExceptionally(e);
        }
    }

    /**
     * Starts an operation, and answers the call when it ends. The call counts until then, even if the client cancels
     * it.
     */
    <T> void answer(StreamObserver<T> caller, Supplier<CompletableFuture<T>> begin) {
        CompletableFuture<Void> closed = new CompletableFuture<>();
        long user = CallGuard.user();
        if (admit(caller, user, () -> closed.complete(null))) {
            CompletableFuture<T> result = begin.get();
            CompletableFuture<Void> answered = result.handle((value, failure) -> respond(caller, value, failure));
            var _ = CompletableFuture.allOf(closed, answered).thenRun(() -> inFlight.release(user));
        }
    }

    /**
     * Answers the call with a result when the result exists. The call counts until gRPC has closed it.
     *
     * @param begin returns the future of the result
     * @param leave receives this future after the end of the call, with or without an answer
     */
    <T> void await(
            StreamObserver<T> caller, Supplier<CompletableFuture<T>> begin, Consumer<CompletableFuture<T>> leave) {
        CompletableFuture<Void> closed = new CompletableFuture<>();
        long user = CallGuard.user();
        if (admit(caller, user, () -> closed.complete(null))) {
            CompletableFuture<T> awaited = begin.get();
            var _ = awaited.handle((value, failure) -> respond(caller, value, failure));
            var _ = closed.thenRun(() -> {
                inFlight.release(user);
                leave.accept(awaited);
            });
        }
    }

    /** Counts the call. If the limit is reached, refuses the call and returns false. */
    private boolean admit(StreamObserver<?> caller, long user, Runnable closed) {
        if (!inFlight.tryTake(user)) {
            fail(
                    caller,
                    new LimitReachedException(
                            limitName,
                            "This node has reached its limit of " + limit + " " + what + " in flight (" + limitName
                                    + "). Try again later."));
            return false;
        }
        call(caller).setOnCloseHandler(closed);
        call(caller).setOnCancelHandler(closed);
        return true;
    }

    /** Casts the observer. gRPC passes an observer of this type to each method of a service. */
    private static ServerCallStreamObserver<?> call(StreamObserver<?> caller) {
        return (ServerCallStreamObserver<?>) caller;
    }

    private <T> @Nullable Void respond(StreamObserver<T> caller, T value, @Nullable Throwable failure) {
        if (failure != null) {
            fail(caller, failure);
        } else {
            caller.onNext(value);
            caller.onCompleted();
        }
        return null;
    }

    /** Ends the call with a failure. Counts refusals, which have the status RESOURCE_EXHAUSTED. */
    void fail(StreamObserver<?> caller, Throwable failure) {
        Throwable cause = failure instanceof CompletionException wrapper && wrapper.getCause() != null
                ? wrapper.getCause()
                : failure;
        Status status = Status.FAILED_PRECONDITION;
        if (cause instanceof LimitReachedException full) {
            metrics.refused(full.limit());
            status = Status.RESOURCE_EXHAUSTED;
        }
        caller.onError(status.withDescription(String.valueOf(cause.getMessage()))
                .withCause(cause)
                .asRuntimeException());
    }
}
