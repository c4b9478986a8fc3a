// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import io.holdfast.statemachine.Kernel;
import io.holdfast.statemachine.core.ReadContext;
import io.holdfast.statemachine.store.StoreException;
import java.util.function.Consumer;

/** Lets the listener of a batch without items read the kernel of a leader, after a round has confirmed the batch. */
record RoundReads(LiveState state, Kernel kernel, FatalErrorHandler fatalErrors) implements Consumer<LogBatch> {
    @Override
    public void accept(LogBatch batch) {
        state.storeLock.readLock().lock();
        try {
            synchronized (state.rowsLock) {
                if (kernel != state.kernel() || state.isBroken()) {
                    throw new IllegalStateException("the state was closed before the queries were answered");
                }
                long now = Math.max(kernel.logTime(), batch.entry().getTimeNanos());
                batch.listener().onCommitted();
                batch.listener().onPosition(0, new ReadContext(kernel.view(), now, kernel.revision()));
                batch.listener().confirmed();
            }
        } catch (StoreException | Error e) {
            fatalErrors.stop("reading the state failed", e);
            throw e;
        } finally {
            state.storeLock.readLock().unlock();
        }
    }
}
