// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.access;

import io.holdfast.protocol.v1.Right;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Description of a command or a query. It depends on the message alone, so the gateway and the state machine of each
 * node have the same one.
 *
 * @param <C> the context that the machine needs
 * @param <R> the result of the machine
 * @param operation number of the field in the message of the kind; 0 if there is no such message
 * @param uses the existing objects that need a right, in the order of the checks
 * @param mayGiveBack whether the command may only give back what its session holds, which needs no right
 * @param machine applies the command, or answers the query, without a check of rights
 */
public record Call<C, R>(
        int operation, List<Use> uses, ResultSize resultSize, boolean mayGiveBack, Function<C, R> machine) {
    /** Object that a call names by its id, and the right that the call needs to it. */
    public record Use(long object, Right right) {}

    /** Size of the result of a call. */
    public enum ResultSize {
        /** The result contains no values. */
        SMALL,
        /** The result may contain values, so only earlier results indicate its size. */
        VARIABLE
    }

    /** Returns a call that uses one object, or none if the id is 0. */
    public static <C, R> Call<C, R> of(
            int operation, long object, Right right, ResultSize resultSize, Function<C, R> machine) {
        List<Use> uses = object == 0 ? List.of() : List.of(new Use(object, right));
        return new Call<>(operation, uses, resultSize, false, machine);
    }

    /** Returns this call, marked as one that may give back if the condition is true. */
    public Call<C, R> givingBackIf(boolean condition) {
        return condition ? new Call<>(operation, uses, resultSize, true, machine) : this;
    }

    /** Returns this call with a further object, unless the id is 0. */
    public Call<C, R> alsoUsing(long object, Right right) {
        if (object == 0) {
            return this;
        }
        List<Use> all =
                Stream.concat(uses.stream(), Stream.of(new Use(object, right))).toList();
        return new Call<>(operation, all, resultSize, mayGiveBack, machine);
    }

    /** Returns the id of the first object; 0 if the call uses none. */
    public long firstObject() {
        return uses.isEmpty() ? 0 : uses.get(0).object();
    }
}
