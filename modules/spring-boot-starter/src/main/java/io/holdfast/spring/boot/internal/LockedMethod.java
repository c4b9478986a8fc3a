// SPDX-License-Identifier: Apache-2.0
package io.holdfast.spring.boot.internal;

import io.holdfast.spring.boot.WithLock;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.core.KotlinDetector;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.env.Environment;
import org.springframework.expression.ExpressionException;
import org.springframework.scheduling.annotation.Async;
import org.springframework.util.ClassUtils;

/** Checked settings of one method with {@code WithLock}. */
record LockedMethod(
        String name,
        String table,
        LockKey key,
        Duration timeout,
        @Nullable Duration lease) {
    /** Results whose work continues after the method. These are names, because most of the libraries are optional. */
    private static final Set<String> ASYNCHRONOUS = Set.of(
            "java.util.concurrent.Future",
            "java.util.concurrent.CompletionStage",
            "java.util.concurrent.Callable",
            "java.util.concurrent.Flow$Publisher",
            "org.reactivestreams.Publisher",
            "io.reactivex.rxjava3.core.CompletableSource",
            "io.reactivex.rxjava3.core.MaybeSource",
            "io.reactivex.rxjava3.core.ObservableSource",
            "io.reactivex.rxjava3.core.SingleSource",
            "io.smallrye.mutiny.Uni",
            "kotlinx.coroutines.Job",
            "kotlinx.coroutines.flow.Flow",
            "org.springframework.web.context.request.async.DeferredResult",
            "org.springframework.web.context.request.async.WebAsyncTask",
            "org.springframework.web.servlet.mvc.method.annotation.ResponseBodyEmitter",
            "org.springframework.web.servlet.mvc.method.annotation.StreamingResponseBody");

    /** Reads the annotation of a method of a bean's class or its supertypes, and refuses an unsafe method. */
    static LockedMethod of(WithLock lock, Method annotated, Class<?> type, BeanFactory beans, Environment environment) {
        Method method = Proxy.isProxyClass(type) ? annotated : AopUtils.getMostSpecificMethod(annotated, type);
        String name = ClassUtils.getQualifiedMethodName(method);
        try {
            checkIntercepted(method, type);
            checkSynchronous(method, type);
            String table = environment.resolveRequiredPlaceholders(lock.table());
            require(!table.isBlank(), "The name of the table is empty.");
            require(!table.startsWith("#"), "The table " + table + " is a name. Put the expression into the key.");
            require(!lock.key().isBlank(), "The key is empty.");
            Duration timeout = duration(environment.resolveRequiredPlaceholders(lock.timeout()));
            String leaseText = environment.resolveRequiredPlaceholders(lock.lease());
            Duration lease = leaseText.isEmpty() ? null : duration(leaseText);
            require(!Duration.ZERO.equals(lease), "The lease is zero.");
            return new LockedMethod(name, table, new LockKey(lock.key(), annotated, method, beans), timeout, lease);
        } catch (IllegalArgumentException | ExpressionException e) {
            throw new IllegalStateException(refusal(name, e.getMessage()), e);
        }
    }

    private static void checkIntercepted(Method method, Class<?> type) {
        int closed = method.getModifiers() & (Modifier.PRIVATE | Modifier.STATIC | Modifier.FINAL);
        require(closed == 0, "The method is " + Modifier.toString(closed) + ", so a proxy cannot intercept it.");
        require(
                (method.getModifiers() & (Modifier.PUBLIC | Modifier.PROTECTED)) != 0
                        || method.getDeclaringClass().getPackageName().equals(type.getPackageName()),
                "The method is not visible in the package of " + type.getName() + ". Make it public.");
        boolean isCallback = Stream.of("jakarta.annotation.PostConstruct", "jakarta.annotation.PreDestroy")
                        .anyMatch(annotation -> AnnotatedElementUtils.isAnnotated(method, annotation))
                || Stream.of(InitializingBean.class, DisposableBean.class)
                        .anyMatch(
                                callback -> callback.isAssignableFrom(type) && ClassUtils.hasMethod(callback, method));
        require(!isCallback, "Spring calls lifecycle methods without the proxy. Call the method from another bean.");
    }

    private static void checkSynchronous(Method method, Class<?> type) {
        ResolvableType result = ResolvableType.forMethodReturnType(method, type);
        if (result.toClass().getName().equals("org.springframework.http.ResponseEntity")) {
            result = result.getGeneric();
        }
        require(!isAsynchronous(result.toClass()), returnsEarly(result.toClass()));
        require(
                !KotlinDetector.isSuspendingFunction(method)
                        && !AnnotatedElementUtils.hasAnnotation(method, Async.class)
                        && !AnnotatedElementUtils.hasAnnotation(type, Async.class),
                "The method is asynchronous (@Async or suspend). Let it call a locked method of another bean.");
    }

    private static boolean isAsynchronous(@Nullable Class<?> type) {
        return type != null
                && (ASYNCHRONOUS.contains(type.getName())
                        || isAsynchronous(type.getSuperclass())
                        || Arrays.stream(type.getInterfaces()).anyMatch(LockedMethod::isAsynchronous));
    }

    private static String returnsEarly(Class<?> result) {
        return "The method returns an asynchronous " + result.getName()
                + ", whose work continues after the release. Lock the method that does the work.";
    }

    private static Duration duration(String text) {
        Duration duration = DurationStyle.detectAndParse(text, ChronoUnit.SECONDS);
        require(!duration.isNegative(), "The duration " + text + " is negative.");
        return duration;
    }

    private static void require(boolean condition, String reason) {
        if (!condition) {
            throw new IllegalArgumentException(reason);
        }
    }

    static String refusal(String method, @Nullable String reason) {
        return "@WithLock cannot lock " + method + ". " + reason;
    }

    String keyOf(@Nullable Object[] arguments) {
        try {
            return key.evaluate(arguments);
        } catch (IllegalArgumentException | ExpressionException e) {
            throw new IllegalArgumentException(refusal(name + " by the key " + key, e.getMessage()), e);
        }
    }

    /** Refuses unfinished work that a return type such as {@code Object} has hidden at the start. */
    void checkResult(@Nullable Object result) {
        if (result != null
                && isAsynchronous(result.getClass())
                && !(result instanceof Future<?> work && work.isDone())) {
            throw new IllegalStateException(refusal(name, returnsEarly(result.getClass())));
        }
    }
}
