// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.barrier;

import io.holdfast.client.barrier.BarrierInfo;
import io.holdfast.client.barrier.SharedBarrier;
import io.holdfast.client.errors.CallbackRejectedException;
import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.command.ObjectRef;
import io.holdfast.client.internal.command.WaitCommand;
import io.holdfast.client.internal.concurrent.CallFuture;
import io.holdfast.client.internal.concurrent.Timeouts;
import io.holdfast.client.internal.object.ObjectOpener;
import io.holdfast.client.internal.object.RemoteObject;
import io.holdfast.client.internal.session.BrokenRefusalException;
import io.holdfast.protocol.v1.BarrierParameters;
import io.holdfast.protocol.v1.Parameters;
import java.time.Duration;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** A barrier of the cluster. */
public final class RemoteBarrier extends RemoteObject<BarrierInfo> implements SharedBarrier {
    private final int parties;
    private final @Nullable Runnable action;
    private final BarrierRequests requests;

    RemoteBarrier(ObjectRef object, int parties, @Nullable Runnable action, CommandExecutor executor) {
        super(object, executor, BarrierKind.KIND);
        this.parties = parties;
        this.action = action;
        this.requests = new BarrierRequests(object, action != null, executor);
    }

    /**
     * Opens or creates a barrier.
     *
     * @param action the action of this instance, which is not a parameter of the barrier; null if there is none
     * @param timeout maximum wait of a party that specifies no timeout; null if there is none
     */
    public static SharedBarrier open(
            ObjectOpener opener, int parties, @Nullable Runnable action, @Nullable Duration timeout) {
        if (parties < 1) {
            throw new IllegalArgumentException("parties must be positive: " + parties);
        }
        BarrierParameters.Builder barrier = BarrierParameters.newBuilder().setParties(parties);
        if (timeout != null) {
            barrier.setTimeoutNanos(Timeouts.nanos(timeout));
        }
        ObjectRef object = opener.open(Parameters.newBuilder().setBarrier(barrier));
        return new RemoteBarrier(object, parties, action, opener.executor());
    }

    // ---- waits ---------------------------------------------------------------------------------------

    @Override
    public int await() throws InterruptedException, BrokenBarrierException {
        try {
            return arrive(WaitCommand.UNBOUNDED);
        } catch (TimeoutException e) {
            throw (BrokenBarrierException) new BrokenBarrierException(e.getMessage()).initCause(e);
        }
    }

    @Override
    public int await(long time, TimeUnit unit) throws InterruptedException, BrokenBarrierException, TimeoutException {
        return arrive(Timeouts.nanos(time, unit));
    }

    @Override
    public int await(Duration timeout) throws InterruptedException, BrokenBarrierException, TimeoutException {
        return arrive(Timeouts.nanos(timeout));
    }

    private int arrive(long timeoutNanos) throws InterruptedException, BrokenBarrierException, TimeoutException {
        BarrierArrival arrival;
        try {
            // A party that gives up must break the barrier, because the other parties would wait forever.
            arrival = executor.await(requests.arrive(timeoutNanos).whenWithdrawn(this::abort));
        } catch (BrokenRefusalException e) {
            throw broken(e);
        }
        if (arrival == null) {
            throw timeout();
        }
        return passed(arrival);
    }

    private TimeoutException timeout() {
        return new TimeoutException("Not all of the " + parties + " parties of barrier " + object
                + " arrived in time. The barrier is broken until it is reset.");
    }

    private int passed(BarrierArrival arrival) throws BrokenBarrierException {
        if (arrival.runsAction()) {
            run(arrival);
            try {
                requests.actionDone(arrival);
            } catch (BrokenRefusalException e) {
                throw broken(e);
            }
        }
        return parties - 1 - arrival.number();
    }

    /** Runs the action. If it throws an exception, breaks the barrier first. */
    private void run(BarrierArrival arrival) {
        if (action == null) {
            throw new IllegalStateException("The cluster requested an action that this party does not have");
        }
        boolean succeeded = false;
        try {
            action.run();
            succeeded = true;
        } finally {
            if (!succeeded) {
                requests.actionFailed(arrival);
            }
        }
    }

    private static BrokenBarrierException broken(BrokenRefusalException e) {
        return (BrokenBarrierException) new BrokenBarrierException(e.getMessage()).initCause(e);
    }

    @Override
    public CompletableFuture<Integer> awaitAsync() {
        return awaitAsync(WaitCommand.UNBOUNDED);
    }

    @Override
    public CompletableFuture<Integer> awaitAsync(Duration timeout) {
        return awaitAsync(Timeouts.nanos(timeout));
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the tasks do not throw
    private CompletableFuture<Integer> awaitAsync(long timeoutNanos) {
        CompletableFuture<Integer> result = new CallFuture<>();
        CompletableFuture<@Nullable BarrierArrival> arriving =
                executor.awaitAsync(requests.arrive(timeoutNanos).whenWithdrawn(requests::abortInBackground));
        arriving.whenComplete((arrival, error) -> executor.callbacks()
                .dispatchGrant(
                        result,
                        () -> complete(result, arrival, error),
                        refusal -> refuse(result, arrival, error, refusal),
                        () -> requests.giveBack(arrival)));
        result.whenComplete((index, error) -> arriving.cancel(false));
        return result;
    }

    private void complete(
            CompletableFuture<Integer> result, @Nullable BarrierArrival arrival, @Nullable Throwable error) {
        if (error != null) {
            result.completeExceptionally(error instanceof BrokenRefusalException e ? broken(e) : error);
            return;
        }
        if (arrival == null) {
            result.completeExceptionally(timeout());
            return;
        }
        if (result.isDone() && arrival.runsAction()) {
            requests.giveBack(arrival);
            return;
        }
        try {
            result.complete(passed(arrival));
        } catch (Throwable e) {
            result.completeExceptionally(e);
        }
    }

    /** Handles the rejection of the action or the completion by the application's executor. */
    private void refuse(
            CompletableFuture<Integer> result,
            @Nullable BarrierArrival arrival,
            @Nullable Throwable error,
            Throwable refusal) {
        if (arrival == null) {
            complete(result, null, error);
        } else {
            requests.giveBack(arrival);
            result.completeExceptionally(new CallbackRejectedException(refusal));
        }
    }

    // ---- reset and abort -----------------------------------------------------------------------------

    @Override
    public void reset() {
        executor.execute(requests.reset());
    }

    @Override
    public CompletableFuture<@Nullable Void> resetAsync() {
        return executor.executeAsync(requests.reset());
    }

    @Override
    public void abort() {
        executor.execute(requests.abort());
    }

    @Override
    public CompletableFuture<@Nullable Void> abortAsync() {
        return executor.executeAsync(requests.abort());
    }

    // ---- state ---------------------------------------------------------------------------------------

    @Override
    public int getParties() {
        return parties;
    }

    @Override
    public int getNumberWaiting() {
        return (int) inspect().waiters().total();
    }

    @Override
    public boolean isBroken() {
        return inspect().broken();
    }

    @Override
    public String toString() {
        return "SharedBarrier[" + object + "]";
    }
}
