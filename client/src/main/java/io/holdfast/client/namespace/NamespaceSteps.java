// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.namespace;

import io.holdfast.client.step.Read;
import io.holdfast.client.step.Step;
import org.jspecify.annotations.Nullable;

/**
 * Creates the steps of transactions for a namespace. Each step does what the method of {@link SharedNamespace} with its
 * name does.
 */
public interface NamespaceSteps {
    /** Reads an attribute. Unlike the single call, the result is null if it is absent. */
    Read<@Nullable Object> get(String name);

    /** Reads an attribute as this type. The result is null if it is absent. */
    <T> Read<@Nullable T> get(String name, Class<T> type);

    /** Reads whether the attribute exists. */
    Read<Boolean> contains(String name);

    /** Sets an attribute. */
    Step<@Nullable Void> set(String name, @Nullable Object value);

    /** Deletes an attribute. Unlike the single call, the result is false if it is absent. */
    Step<Boolean> delete(String name);
}
