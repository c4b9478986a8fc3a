// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the result of a function for as long as its argument is the same immutable object. Periodic tasks derive much
 * from the members, which rarely change. Equality would not do: Ratis ignores the addresses of peers in it.
 *
 * <p>Safe for any thread.
 */
public final class LastResult<A, R> {
    private final Function<A, R> function;
    private volatile @Nullable Call<A, R> last;

    private record Call<A, R>(A argument, R result) {}

    public LastResult(Function<A, R> function) {
        this.function = function;
    }

    /** Returns the result for the argument. */
    @SuppressWarnings("ReferenceEquality")
    public R of(A argument) {
        Call<A, R> call = last;
        if (call == null || call.argument() != argument) {
            call = new Call<>(argument, function.apply(argument));
            last = call;
        }
        return call.result();
    }
}
