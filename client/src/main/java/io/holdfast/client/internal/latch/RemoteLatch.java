// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.latch;

import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.command.ObjectRef;
import io.holdfast.client.internal.command.TypedCommand;
import io.holdfast.client.internal.command.TypedQuery;
import io.holdfast.client.internal.command.WaitCommand;
import io.holdfast.client.internal.command.WaitPolicy;
import io.holdfast.client.internal.concurrent.Owner;
import io.holdfast.client.internal.object.ObjectOpener;
import io.holdfast.client.internal.object.RemoteSignal;
import io.holdfast.client.latch.LatchInfo;
import io.holdfast.client.latch.LatchSteps;
import io.holdfast.client.latch.SharedLatch;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.object.Guard;
import io.holdfast.client.object.StaleAnswer;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.LatchCommand;
import io.holdfast.protocol.v1.LatchCountDown;
import io.holdfast.protocol.v1.LatchGetCount;
import io.holdfast.protocol.v1.LatchParameters;
import io.holdfast.protocol.v1.LatchQuery;
import io.holdfast.protocol.v1.LatchTrySetCount;
import io.holdfast.protocol.v1.LatchWait;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.Reply;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A latch of the cluster. */
public final class RemoteLatch extends RemoteSignal<LatchInfo> implements SharedLatch {
    RemoteLatch(ObjectRef object, CommandExecutor executor) {
        super(object, executor, LatchKind.KIND);
    }

    /** Opens or creates a latch. */
    public static SharedLatch open(ObjectOpener opener, int count) {
        requireAtLeast(0, count);
        Parameters.Builder parameters =
                Parameters.newBuilder().setLatch(LatchParameters.newBuilder().setCount(count));
        return new RemoteLatch(opener.open(parameters), opener.executor());
    }

    @Override
    public void countDown() {
        executor.execute(countDownCommand());
    }

    @Override
    public CompletableFuture<@Nullable Void> countDownAsync() {
        return executor.executeAsync(countDownCommand());
    }

    @Override
    public boolean trySetCount(int count) {
        return executor.execute(trySetCountCommand(count));
    }

    @Override
    public CompletableFuture<Boolean> trySetCountAsync(int count) {
        return executor.executeAsync(trySetCountCommand(count));
    }

    @Override
    public long getCount() {
        return executor.query(countQuery());
    }

    @Override
    public CompletableFuture<Long> getCountAsync() {
        return executor.queryAsync(countQuery());
    }

    @Override
    public StaleAnswer<Long> getCountStale() {
        return executor.queryStale(countQuery());
    }

    @Override
    public SharedLatch guardedBy(LockHandle held) {
        return new RemoteLatch(object, executor.guardedBy(held));
    }

    @Override
    public SharedLatch guardedBy(Guard guard) {
        return new RemoteLatch(object, executor.guarded(guard));
    }

    TypedCommand<@Nullable Void> countDownCommand() {
        return new TypedCommand<>(
                command(LatchCommand.newBuilder().setCountDown(LatchCountDown.getDefaultInstance())), reply -> null);
    }

    TypedCommand<Boolean> trySetCountCommand(int count) {
        requireAtLeast(1, count);
        return new TypedCommand<>(
                command(LatchCommand.newBuilder()
                        .setTrySetCount(LatchTrySetCount.newBuilder().setCount(count))),
                Reply::getDecided);
    }

    private static void requireAtLeast(int least, int count) {
        if (count < least) {
            throw new IllegalArgumentException("The count of the latch is too small: " + count + ". Use " + least
                    + " to " + Integer.MAX_VALUE + ".");
        }
    }

    TypedQuery<Long> countQuery() {
        return new TypedQuery<>(
                Query.newBuilder()
                        .setLatch(LatchQuery.newBuilder()
                                .setObject(id())
                                .setGetCount(LatchGetCount.getDefaultInstance())),
                answer -> (long) answer.getLatch().getCount());
    }

    @Override
    protected WaitCommand<Boolean> waitCommand(long timeoutNanos) {
        LatchWait.Builder wait = LatchWait.newBuilder().setOwnerTag(Owner.currentTag());
        return WaitCommand.of(
                WaitPolicy.SIGNAL,
                timeoutNanos,
                wait::setTimeoutNanos,
                () -> command(LatchCommand.newBuilder().setWait(wait)));
    }

    private Command.Builder command(LatchCommand.Builder latch) {
        return Command.newBuilder().setLatch(latch.setObject(id()));
    }

    @Override
    public String toString() {
        return "SharedLatch[" + object + "]";
    }

    @Override
    public LatchSteps step() {
        return new RemoteLatchSteps(this, executor);
    }
}
