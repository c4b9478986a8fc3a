// SPDX-License-Identifier: Apache-2.0
package io.holdfast.compatibility;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.lock.LockOptions;
import io.holdfast.client.lock.RLockOptions;
import io.holdfast.client.queue.QueueOptions;
import io.holdfast.client.semaphore.SemaphoreOptions;
import io.holdfast.protocol.Limits;
import io.holdfast.testing.HoldfastTestCluster;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/** The limits that no key of the configuration changes, and the ranges and defaults of the options of the Java API. */
final class FixedLimits {
    /** Constants of {@link Limits} that refuse nothing. */
    private static final Set<String> TUNING = Set.of("UNREPORTED_WAITS", "LIST_PIECE", "LIST_PIECE_BYTES");

    /** Upper limits that are neither in {@link Limits} nor in the metric {@code holdfast_limit}. */
    private static final Map<String, String> ELSEWHERE = Map.of(
            "longest TTL of a token", "statemachine.access.RulesEditor.MAX_TOKEN_MILLIS",
            "bytes of a token's description", "statemachine.access.RulesEditor.DESCRIPTION_BYTES",
            "bytes of a message to a node", "server.node.ClientPort.MAX_MESSAGE_BYTES",
            "bytes of the headers of a call", "server.node.ClientPort.MAX_HEADER_BYTES",
            "calls on one connection", "server.node.ClientPort.CALLS_PER_CONNECTION",
            "cursors of a node", "server.gateway.stream.OpenCursors.CURSORS_PER_NODE",
            "depth of a decoded value", "client.internal.codec.Nesting.MAX_DECODED_DEPTH",
            "waiting callbacks of a client", "client.internal.concurrent.Callbacks.MOST_WAITING");

    private static final List<Supplier<Object>> OPTIONS = List.of(
            HoldfastClient::builder,
            HoldfastTestCluster::builder,
            () -> LockOptions.DEFAULT,
            () -> RLockOptions.DEFAULT,
            () -> QueueOptions.DEFAULT,
            () -> SemaphoreOptions.DEFAULT);

    private static final long LARGEST = 1L << 40;

    private FixedLimits() {}

    static Facts describe() throws ReflectiveOperationException {
        Facts facts = new Facts();
        for (Field field : Limits.class.getFields()) {
            if (!TUNING.contains(field.getName()) && Members.value(field, null) instanceof Number limit) {
                facts.atLeast("limit Limits." + field.getName(), limit.longValue());
            }
        }
        for (Map.Entry<String, String> limit : ELSEWHERE.entrySet()) {
            facts.atLeast("limit " + limit.getKey(), Members.constant(limit.getValue()));
        }
        facts.atMost(
                "limit shortest TTL of a token", Members.constant("statemachine.access.RulesEditor.MIN_TOKEN_MILLIS"));
        OPTIONS.forEach(options -> options(options, facts));
        return facts;
    }

    /** Adds each method that sets a number, or a duration in milliseconds. */
    static void options(Supplier<Object> options, Facts facts) {
        Class<?> type = options.get().getClass();
        for (Method setter : type.getMethods()) {
            if (setter.getReturnType() != type
                    || setter.getParameterCount() != 1
                    || !List.of(int.class, long.class, Duration.class).contains(setter.getParameterTypes()[0])) {
                continue;
            }
            String subject = "option " + type.getSimpleName() + "." + setter.getName();
            LongPredicate accepts = amount -> accepts(options.get(), setter, amount);
            long[] accepted = LongStream.of(0, 1, 3, 100, 10_000, 1_000_000)
                    .filter(accepts)
                    .toArray();
            if (accepted.length == 0) {
                throw new AssertionError(subject + " accepts none of the values that FixedLimits tries; add one");
            }
            facts.atMost(subject + ", minimum", edge(accepts, accepted[0], -LARGEST));
            facts.atLeast(subject + ", maximum", edge(accepts, accepted[accepted.length - 1], LARGEST));
            byDefault(subject + ", default", options.get(), setter.getName(), facts);
        }
    }

    private static void byDefault(String subject, Object options, String name, Facts facts) {
        for (Field field : options.getClass().getDeclaredFields()) {
            if (field.getName().equals(name)) {
                Object value = Members.value(field, options);
                if (name.startsWith("max") && value instanceof Number limit && limit.longValue() != 0) {
                    facts.atLeast(subject, limit.longValue());
                } else {
                    facts.add(subject, "is " + value);
                }
            }
        }
    }

    /** Bisects for the last accepted value from {@code inside} towards {@code outside}. */
    private static long edge(LongPredicate accepts, long inside, long outside) {
        if (accepts.test(outside)) {
            return outside;
        }
        long last = inside;
        long refused = outside;
        while (Math.abs(refused - last) > 1) {
            long middle = (last + refused) / 2;
            if (accepts.test(middle)) {
                last = middle;
            } else {
                refused = middle;
            }
        }
        return last;
    }

    private static boolean accepts(Object options, Method setter, long amount) {
        Class<?> type = setter.getParameterTypes()[0];
        if (type == int.class && amount != (int) amount) {
            return false;
        }
        Object argument = type == Duration.class ? Duration.ofMillis(amount) : (Object) amount;
        try {
            setter.invoke(options, type == int.class ? (Object) (int) amount : argument);
            return true;
        } catch (InvocationTargetException e) {
            return false;
        } catch (IllegalAccessException e) {
            throw new LinkageError(setter + " cannot be called", e);
        }
    }
}
