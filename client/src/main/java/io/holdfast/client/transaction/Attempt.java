// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.transaction;

import io.holdfast.client.step.Read;
import io.holdfast.client.step.Step;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One attempt of an optimistic transaction. Its steps take effect only if nothing that it has read has changed.
 *
 * <pre>{@code
 * client.transact(attempt -> {
 *     List<Long> old = attempt.readAll(List.of(accounts.step().get("ada"), accounts.step().get("bob")));
 *     attempt.then(accounts.step().put("ada", old.get(0) - 10), accounts.step().put("bob", old.get(1) + 10));
 *     return null;
 * });
 * }</pre>
 *
 * <p>Reads do not see the steps of the attempt. They may see different moments; such an attempt is repeated, even if
 * it throws an exception. An attempt has at most 128 reads and 128 steps. Only the function that has received it may
 * use it, until it returns.
 */
public interface Attempt {
    /** Reads a value now, with one round trip. */
    <T extends @Nullable Object> T read(Read<T> read);

    /** Reads several values now, with one round trip for all, and returns them in the same order. */
    <T extends @Nullable Object> List<T> readAll(List<? extends Read<T>> reads);

    /** Adds steps, which run after the function has returned. Their results are not available. */
    void then(Step<?>... steps);
}
