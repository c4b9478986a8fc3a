// SPDX-License-Identifier: Apache-2.0
package io.holdfast.spring.boot.internal;

import io.holdfast.client.HoldfastClient;
import io.holdfast.spring.boot.WithLock;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.PriorityOrdered;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Finds the methods with {@code WithLock}, and stops the start if a call of one would take no lock. Thread-safe. */
final class LockedMethods implements BeanPostProcessor, PriorityOrdered, SmartInitializingSingleton {
    private final ConfigurableListableBeanFactory beans;
    private final Environment environment;

    /** Locked methods of each class of a bean, by their implementations. */
    private final Map<Class<?>, Map<Method, LockedMethod>> classes = new ConcurrentHashMap<>();

    /** Beans with locked methods that Spring has created. The mocks of a test are not among them. */
    private final Map<String, Class<?>> created = new ConcurrentHashMap<>();

    /** The client, once it was needed. Spring returns no beans to a call during the shutdown. */
    private volatile @Nullable HoldfastClient client;

    LockedMethods(ConfigurableListableBeanFactory beans, Environment environment) {
        this.beans = beans;
        this.environment = environment;
    }

    @Override
    public int getOrder() {
        return LOWEST_PRECEDENCE;
    }

    HoldfastClient clientFor(LockedMethod method) {
        HoldfastClient known = client;
        if (known == null) {
            known = beans.getBeanProvider(HoldfastClient.class).getIfUnique();
            require(
                    known != null,
                    method,
                    "It needs one HoldfastClient bean, or a primary one. Check holdfast.enabled.");
            client = known;
        }
        return Objects.requireNonNull(known);
    }

    @Nullable
    LockedMethod find(Method method, Class<?> type) {
        Map<Method, LockedMethod> locked = of(type);
        return locked.isEmpty() ? null : locked.get(AopUtils.getMostSpecificMethod(method, type));
    }

    Map<Method, LockedMethod> of(Class<?> type) {
        return classes.computeIfAbsent(ClassUtils.getUserClass(type), this::scan);
    }

    private Map<Method, LockedMethod> scan(Class<?> type) {
        List<Method> methods = new ArrayList<>();
        try {
            ReflectionUtils.doWithMethods(type, methods::add);
            ClassUtils.getAllInterfacesForClassAsSet(type)
                    .forEach(each -> ReflectionUtils.doWithMethods(each, methods::add));
        } catch (IllegalStateException e) {
            // A signature names a class of an absent library. Such a bean must not stop the application.
            LogFactory.getLog(LockedMethods.class).debug("methods not readable class=" + type.getName(), e);
        }
        Map<Method, LockedMethod> locked = new LinkedHashMap<>();
        for (Method method : methods) {
            WithLock lock = AnnotatedElementUtils.getMergedAnnotation(method, WithLock.class);
            if (lock != null && !method.isBridge()) {
                locked.computeIfAbsent(
                        AopUtils.getMostSpecificMethod(method, type),
                        implementation -> LockedMethod.of(lock, method, type, beans, environment));
            }
        }
        return locked;
    }

    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        if (!of(bean.getClass()).isEmpty() && beans.containsBeanDefinition(name)) {
            created.put(name, bean.getClass());
            BeanDefinition definition = beans.getMergedBeanDefinition(name);
            List<@Nullable String> callbacks =
                    Arrays.asList(definition.getInitMethodName(), definition.getDestroyMethodName());
            of(bean.getClass())
                    .forEach((method, locked) -> require(
                            method.getParameterCount() > 0 || !callbacks.contains(method.getName()),
                            locked,
                            "Spring calls the init and destroy methods of the bean '" + name + "' without the proxy."));
        }
        return bean;
    }

    @Override
    public void afterSingletonsInstantiated() {
        for (String name : beans.getBeanDefinitionNames()) {
            Object bean = beans.getSingleton(name);
            Class<?> type = bean == null ? predictedType(name) : created.get(name);
            if (type != null) {
                of(type).forEach((method, locked) -> {
                    if (bean != null) {
                        checkProxy(bean, type, method, locked);
                    }
                    clientFor(locked);
                });
            }
        }
    }

    /** Returns the type of a lazy or scoped bean without creating it, or null if it is unknown. */
    private @Nullable Class<?> predictedType(String name) {
        try {
            return beans.getBeanDefinition(name).isAbstract() ? null : beans.getType(name, false);
        } catch (BeansException e) {
            return null; // Spring reports this if the application ever uses the bean
        }
    }

    private static void checkProxy(Object bean, Class<?> type, Method method, LockedMethod locked) {
        require(
                isIntercepted(bean, type),
                locked,
                "The bean has no proxy for locks. It may be an aspect, or a dependency of a BeanPostProcessor.");
        require(
                !AopUtils.isJdkDynamicProxy(bean)
                        || Arrays.stream(bean.getClass().getInterfaces())
                                .flatMap(each -> Arrays.stream(each.getMethods()))
                                .anyMatch(each -> AopUtils.getMostSpecificMethod(each, type)
                                        .equals(method)),
                locked,
                "No interface of the bean's proxy has the method. Add it, or set spring.aop.proxy-target-class.");
    }

    private static boolean isIntercepted(@Nullable Object bean, Class<?> type) {
        if (bean instanceof Advised proxy) {
            return Arrays.stream(proxy.getAdvisors())
                            .anyMatch(advisor -> advisor.getAdvice() instanceof LockInterceptor)
                    || isIntercepted(AopProxyUtils.getSingletonTarget(proxy), type);
        }
        return bean == null || bean.getClass() != type; // another kind of wrapper hides its target
    }

    private static void require(boolean condition, LockedMethod method, String reason) {
        if (!condition) {
            throw new IllegalStateException(LockedMethod.refusal(method.name(), reason));
        }
    }
}
