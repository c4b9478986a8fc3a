// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.object;

import io.holdfast.client.inspect.ObjectInfo;
import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.command.ObjectRef;
import io.holdfast.client.internal.command.WaitCommand;
import io.holdfast.client.internal.concurrent.Timeouts;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Base class of objects that callers wait for without obtaining anything. It implements their methods to wait. */
public abstract class RemoteSignal<I extends ObjectInfo> extends RemoteObject<I> {
    protected RemoteSignal(ObjectRef object, CommandExecutor executor, KindDescriptor<I> kind) {
        super(object, executor, kind);
    }

    /** Returns the command that waits for the signal. */
    protected abstract WaitCommand<Boolean> waitCommand(long timeoutNanos);

    public void await() throws InterruptedException {
        executor.await(waitCommand(WaitCommand.UNBOUNDED));
    }

    public boolean await(Duration timeout) throws InterruptedException {
        return executor.await(waitCommand(Timeouts.nanos(timeout)));
    }

    public boolean await(long time, TimeUnit unit) throws InterruptedException {
        return executor.await(waitCommand(Timeouts.nanos(time, unit)));
    }

    public CompletableFuture<@Nullable Void> awaitAsync() {
        return executor.awaitAsync(waitCommand(WaitCommand.UNBOUNDED).withoutResult());
    }

    public CompletableFuture<Boolean> awaitAsync(Duration timeout) {
        return executor.awaitAsync(waitCommand(Timeouts.nanos(timeout)));
    }
}
