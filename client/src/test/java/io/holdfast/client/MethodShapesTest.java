// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.array.ArrayView;
import io.holdfast.client.barrier.SharedBarrier;
import io.holdfast.client.inspect.ObjectKind;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.object.SharedObject;
import io.holdfast.client.queue.Delivery;
import io.holdfast.protocol.v1.Kind;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the rules for methods that wait, and for asynchronous variants, which the package documentation states. */
class MethodShapesTest {
    /** Methods of the JDK's interfaces whose variant with a Duration has another name, or does not exist. */
    private static final Set<String> ONLY_IN_THE_JDK = Set.of("tryLock");

    /** Returns the types of all objects that a client opens, and of the objects that their methods return. */
    static Stream<Class<?>> types() {
        Stream<Class<?>> objects = Arrays.stream(ObjectFactory.class.getMethods())
                .<Class<?>>map(Method::getReturnType)
                .filter(SharedObject.class::isAssignableFrom)
                .distinct();
        return Stream.concat(objects, Stream.of(LockHandle.class, Delivery.class, ArrayView.class));
    }

    /** Tests of other modules take the kinds from the constants and from the methods. */
    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"KIND_UNSPECIFIED", "UNRECOGNIZED"})
    void kindOfTheProtocol_hasAConstant_andMethodsThatOpenAndCreateIt(Kind kind) {
        String name = kind.name().substring("KIND_".length());
        String method = kind == Kind.KIND_LOCK_TABLE ? "LOCKS" : name.replace("_", "");

        assertThat(ObjectKind.values())
                .extracting(Enum::name)
                .as("constants of ObjectKind")
                .contains(name);
        assertThat(ObjectFactory.class.getMethods())
                .extracting(each -> each.getName().toUpperCase(Locale.ROOT))
                .as("methods of ObjectFactory, in upper case")
                .contains(method, "NEW" + method);
    }

    @ParameterizedTest
    @MethodSource("types")
    void asynchronousVariant_hasTheParametersAndTheResultOfTheMethod(Class<?> type) {
        for (Method async : type.getMethods()) {
            if (async.getReturnType() == CompletableFuture.class && !async.isAnnotationPresent(Deprecated.class)) {
                assertThat(async.getName()).endsWith("Async");
                String name = async.getName().substring(0, async.getName().length() - "Async".length());
                List<Method> methods = Arrays.stream(type.getMethods())
                        .filter(method -> method.getName().equals(name) && !method.isBridge())
                        .filter(method -> Arrays.equals(method.getParameterTypes(), async.getParameterTypes()))
                        .toList();
                assertThat(methods).as("blocking variant of %s", async).isNotEmpty();
                Type result = ((ParameterizedType) async.getGenericReturnType()).getActualTypeArguments()[0];
                assertThat(methods)
                        .as("result of %s", async)
                        .anySatisfy(method ->
                                assertThat(result.getTypeName()).isEqualTo(boxed(method.getGenericReturnType())));
            }
        }
    }

    @Test
    void factoryMethod_takesAClassOrACodec_withOrWithoutOptions() {
        List<String> all = Arrays.stream(ObjectFactory.class.getMethods())
                .filter(method -> SharedObject.class.isAssignableFrom(method.getReturnType()))
                .map(method -> method.getName()
                        + Arrays.stream(method.getParameterTypes())
                                .map(Class::getSimpleName)
                                .toList())
                .toList();
        for (String each : all) {
            assertThat(all).contains(each.replace("Class", "Codec"), each.replace("Codec", "Class"));
            assertThat(all).contains(each.replaceFirst("(, )?\\w+Options", ""));
        }
    }

    private static String boxed(Type type) {
        return type instanceof Class<?> plain
                ? MethodType.methodType(plain).wrap().returnType().getTypeName()
                : type.getTypeName();
    }

    @ParameterizedTest
    @MethodSource("types")
    void timeout_isTheLastParameter(Class<?> type) {
        for (Method method : type.getMethods()) {
            List<Class<?>> parameters = List.of(method.getParameterTypes());
            if (parameters.contains(Duration.class)) {
                assertThat(parameters.indexOf(Duration.class)).as("%s", method).isEqualTo(parameters.size() - 1);
            }
        }
    }

    @ParameterizedTest
    @MethodSource("types")
    void methodWithATimeUnit_alsoExistsWithADuration(Class<?> type) throws NoSuchMethodException {
        for (Method method : type.getMethods()) {
            Class<?>[] parameters = method.getParameterTypes();
            int unit = parameters.length - 1;
            if (unit > 0 && parameters[unit] == TimeUnit.class && !ONLY_IN_THE_JDK.contains(method.getName())) {
                Class<?>[] other = Arrays.copyOf(parameters, unit);
                other[unit - 1] = Duration.class;
                assertThat(type.getMethod(method.getName(), other).getGenericReturnType())
                        .as("%s", method)
                        .hasToString(method.getGenericReturnType().toString());
            }
        }
    }

    @ParameterizedTest
    @MethodSource("types")
    void expiredTimeout_isAResult_exceptForBarriers(Class<?> type) {
        for (Method method : type.getMethods()) {
            assertThat(List.of(method.getExceptionTypes()).contains(TimeoutException.class))
                    .as("%s throws TimeoutException", method)
                    .isEqualTo(type == SharedBarrier.class
                            && method.getName().equals("await")
                            && method.getParameterCount() > 0);
        }
    }
}
