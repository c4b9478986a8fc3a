// SPDX-License-Identifier: Apache-2.0
package io.holdfast.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.ObjectFactory;
import io.holdfast.client.object.SharedObject;
import io.holdfast.client.ratelimiter.SharedRateLimiter;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * A kind of object in the tests that use all kinds. The contract test of each kind has its sample in the static field
 * {@code SAMPLE}.
 *
 * @param open opens the object with a name
 * @param call leaves nothing held or waiting when it succeeds
 */
public record KindSample<T extends SharedObject>(
        BiFunction<HoldfastClient, String, T> open, Call<T> call, List<WaitKind> waits) {
    public interface Call<T> {
        void run(T object) throws Exception;
    }

    public static <T extends SharedObject> KindSample<T> of(
            BiFunction<HoldfastClient, String, T> open, Call<T> call, WaitKind... waits) {
        return new KindSample<>(open, call, List.of(waits));
    }

    /** Returns the samples by the simple names of the interfaces, such as {@code SharedEvent}. */
    public static Map<String, KindSample<?>> all() {
        Map<String, KindSample<?>> all = new TreeMap<>();
        for (Method method : ObjectFactory.class.getMethods()) {
            if (SharedObject.class.isAssignableFrom(method.getReturnType())) {
                all.put(method.getReturnType().getSimpleName(), find(method.getReturnType()));
            }
        }
        return all;
    }

    private static KindSample<?> find(Class<?> kind) {
        String test = kind.getName().replace(".client.", ".contract.") + "Test";
        try {
            Field field = Class.forName(test).getDeclaredField("SAMPLE");
            field.setAccessible(true);
            KindSample<?> sample = (KindSample<?>) field.get(null);
            boolean waits = kind != SharedRateLimiter.class // it waits in the client
                    && Stream.of(kind.getMethods())
                            .anyMatch(method ->
                                    List.of(method.getExceptionTypes()).contains(InterruptedException.class));
            assertThat(!sample.waits.isEmpty())
                    .as("%s.SAMPLE has a WaitKind", test)
                    .isEqualTo(waits);
            return sample;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(kind.getSimpleName() + " needs the static field " + test + ".SAMPLE", e);
        }
    }

    /** Opens the object, and returns its call. */
    public OtherThread.Action callOf(HoldfastClient client, String name) {
        T object = open.apply(client, name);
        return () -> call.run(object);
    }
}
