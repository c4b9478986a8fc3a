// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.scene;

import io.holdfast.chaos.model.Action;
import io.holdfast.client.step.Step;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One operation in the three forms of the API. Each form throws if the operation lacks it. */
record Call(Callable<?> blocking, Supplier<Future<?>> async, Supplier<Step<?>> step) {
    /** Returns an operation that is no step of a transaction. */
    static Call of(Callable<?> blocking, Supplier<Future<?>> async) {
        return new Call(blocking, async, () -> {
            throw new IllegalStateException("the operation is no step");
        });
    }

    /** Returns the blocking form of an operation without a result. */
    static Callable<?> run(Runnable operation) {
        return () -> {
            operation.run();
            return true;
        };
    }

    /** Sends the operation as a command, and returns its result. */
    @Nullable
    Object send(Action.Form form) throws Exception {
        return form == Action.Form.BLOCKING ? blocking.call() : async.get().get();
    }
}
