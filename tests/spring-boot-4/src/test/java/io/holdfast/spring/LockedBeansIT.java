// SPDX-License-Identifier: Apache-2.0
package io.holdfast.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.holdfast.spring.boot.WithLock;
import io.holdfast.spring.boot.internal.HoldfastAutoConfiguration;
import io.holdfast.spring.boot.internal.WithLockAutoConfiguration;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.math.BigDecimal;
import java.time.Year;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import reactor.core.publisher.Mono;

/** Declares locked methods in the ways that Spring allows, and in wrong ways. */
@Timeout(120)
class LockedBeansIT {
    private static final String TABLE = "locked-beans";

    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(WithLockAutoConfiguration.class))
            .withInitializer(context -> context.getBeanFactory().registerSingleton("client", Cluster.CLIENT));

    private static boolean isLocked(String key) {
        return Cluster.CLIENT.locks(TABLE).get(key).isLocked();
    }

    @Retention(RetentionPolicy.RUNTIME)
    @WithLock(table = TABLE, key = "#p0")
    @interface Composed {}

    interface Store<T> {
        @WithLock(table = TABLE, key = "#id")
        boolean generic(T id);

        @Composed
        boolean inherited(String key);

        boolean onTheClass(T key);

        @Composed
        default boolean byDefault(String key) {
            return isLocked(key);
        }
    }

    static class Base {
        public boolean inherited(String key) {
            return isLocked(key);
        }
    }

    static class TextStore extends Base implements Store<String> {
        @Override
        public boolean generic(String renamed) {
            return isLocked(renamed);
        }

        @Override
        @Composed
        public boolean onTheClass(String key) {
            return isLocked(key);
        }
    }

    @ParameterizedTest
    @CsvSource({"true,false", "false,false", "true,true", "false,true"})
    void annotation_isFoundByEachKindOfProxy(boolean classProxies, boolean isRepository) {
        // A repository of Spring Data is already a proxy.
        ApplicationContextRunner application = isRepository
                ? runner.withBean("store", Object.class, () -> new ProxyFactory(new TextStore()).getProxy())
                : runner.withBean("store", TextStore.class);
        application
                .withConfiguration(AutoConfigurations.of(AopAutoConfiguration.class))
                .withPropertyValues("spring.aop.proxy-target-class=" + classProxies)
                .run(context -> {
                    @SuppressWarnings("unchecked")
                    Store<String> store = context.getBean("store", Store.class);

                    assertThat(List.of(store.generic("a"), store.inherited("b"), store.byDefault("d")))
                            .containsExactly(true, true, true);
                    if (!isRepository) {
                        assertThat(store.onTheClass("c")).isTrue();
                    }
                    assertThat(AopUtils.isCglibProxy(store)).isEqualTo(classProxies && !isRepository);
                });
    }

    static class Keys {
        @WithLock(table = TABLE, key = "#value")
        boolean whole(Object value, String key) {
            return isLocked(key);
        }

        @WithLock(table = TABLE, key = "@prefix + #values.?[#this != 0][0]")
        boolean joined(List<Object> values, String key) {
            return isLocked(key);
        }

        @WithLock(table = TABLE)
        Object returning(Object result) {
            return result;
        }
    }

    @Test
    void key_andEachOfItsParts_needsAStableText() {
        runner.withBean(Keys.class).withBean("prefix", String.class, () -> "k/").run(context -> {
            Keys keys = context.getBean(Keys.class);
            Map.<Object, String>of(
                            7,
                            "7",
                            7L,
                            "7",
                            new BigDecimal("70.00"),
                            "70",
                            ChronoUnit.DAYS,
                            "DAYS",
                            Year.of(2001),
                            "2001")
                    .forEach((value, text) -> {
                        assertThat(keys.whole(value, text)).isTrue();
                        assertThat(keys.joined(List.of(value), "k/" + text)).isTrue();
                    });
            assertThatThrownBy(() -> keys.whole(null, "k")).hasMessageContaining("is null");
            assertThat(keys.joined(Arrays.asList(null, 0), "k/null")).isTrue();
            for (Object value : List.of(new Object(), new byte[1], Set.of(1, 2))) {
                String reason = "may differ between processes";
                assertThatThrownBy(() -> keys.whole(value, "k")).hasMessageContainingAll("Keys.whole", reason);
                assertThatThrownBy(() -> keys.joined(Arrays.asList(value, 0), "k"))
                        .hasMessageContaining(reason);
            }
            assertThatThrownBy(() -> keys.whole("", "k")).hasMessageContaining("1 to 512 bytes");
            assertThatThrownBy(() -> keys.returning(Mono.empty())).hasMessageContaining("asynchronous");
            assertThat(isLocked("default")).isFalse();
        });
    }

    @EnableCaching
    @EnableScheduling
    static class Jobs {
        private final List<Boolean> runs = new CopyOnWriteArrayList<>();

        @Scheduled(initialDelay = 0)
        @WithLock(table = TABLE, key = "'job'")
        void scheduled() {
            runs.add(isLocked("job"));
        }

        @Cacheable("reports")
        @Composed
        public boolean cached(String key) {
            return runs.add(isLocked(key));
        }

        List<Boolean> runs() {
            return runs;
        }
    }

    @Test
    void scheduledMethod_isLocked_andConcurrentCallsFillACacheOnce() {
        runner.withBean(Jobs.class)
                .withBean(CacheManager.class, () -> new ConcurrentMapCacheManager())
                .run(context -> {
                    Jobs jobs = context.getBean(Jobs.class);
                    await().until(() -> jobs.runs().size() == 1);

                    IntStream.range(0, 4).parallel().forEach(call -> jobs.cached("report"));

                    assertThat(jobs.runs()).containsExactly(true, true);
                });
    }

    @Retention(RetentionPolicy.RUNTIME)
    @interface Refused {
        String value();
    }

    @SuppressWarnings("unused") // Spring finds the methods
    interface Unsafe {
        @Refused("is private")
        class Hidden {
            @Composed
            private void run(int id) {}
        }

        @Refused("is final")
        class Fixed {
            @Composed
            final void run(int id) {}
        }

        @Refused("is static")
        class Global {
            @Composed
            static void run(int id) {}
        }

        @Refused("@Async")
        class Detached {
            @Async
            @Composed
            void run(int id) {}
        }

        @Refused("asynchronous java.util.concurrent")
        class Later {
            @Composed
            CompletionStage<String> run(int id) {
                return new CompletableFuture<>();
            }
        }

        @Refused("asynchronous reactor")
        class Reactive {
            @Composed
            Mono<String> run(int id) {
                return Mono.empty();
            }
        }

        @Refused("lifecycle")
        class Initial implements InitializingBean {
            @Override
            @WithLock(table = TABLE)
            public void afterPropertiesSet() {}
        }

        @Refused("-parameters")
        class Unnamed {
            @WithLock(table = TABLE, key = "'k' + #di")
            void run(int id) {}
        }

        @Refused("The key uses id")
        class Bare {
            @WithLock(table = TABLE, key = "id")
            void run(int id) {}
        }

        @Refused("#id +")
        class Malformed {
            @WithLock(table = TABLE, key = "#id +")
            void run(int id) {}
        }

        @Refused("java.util.List may differ")
        class Several {
            @Composed
            void run(List<String> ids) {}
        }

        @Refused("'soon'")
        class Vague {
            @WithLock(table = TABLE, timeout = "soon")
            void run() {}
        }

        @Refused("placeholder 'none'")
        class Unresolved {
            @WithLock(table = "${none}")
            void run() {}
        }
    }

    static Class<?>[] unsafe() {
        return Unsafe.class.getClasses();
    }

    @ParameterizedTest
    @MethodSource("unsafe")
    void unsafeMethod_stopsTheStart_alsoInALazyBean(Class<?> type) {
        for (boolean isLazy : List.of(false, true)) {
            requireFailure(
                    runner.withInitializer(context -> ((AnnotationConfigApplicationContext) context)
                            .registerBean(type, bean -> bean.setLazyInit(isLazy))),
                    type,
                    type.getAnnotation(Refused.class).value());
        }
    }

    static class Task implements Runnable {
        @Override
        public void run() {}

        @WithLock(table = TABLE)
        public void beside() {}
    }

    static class Processor implements BeanPostProcessor, Ordered {
        Processor(Keys unused) {}

        @Override
        public int getOrder() {
            return 0;
        }
    }

    @Test
    void methodThatNoProxyWouldLock_stopsTheStart() {
        requireFailure(runner.withBean(Task.class), Task.class, "No interface");
        requireFailure(
                runner.withBean(Task.class, Task::new, bean -> bean.setInitMethodName("beside")),
                Task.class,
                "init and destroy");
        requireFailure(runner.withBean(Keys.class).withBean(Processor.class), Keys.class, "has no proxy");
        requireFailure(
                new ApplicationContextRunner()
                        .withConfiguration(
                                AutoConfigurations.of(HoldfastAutoConfiguration.class, WithLockAutoConfiguration.class))
                        .withPropertyValues("holdfast.enabled=false")
                        .withBean(Keys.class),
                Keys.class,
                "holdfast.enabled");
    }

    private static void requireFailure(ApplicationContextRunner application, Class<?> type, String reason) {
        application.run(context ->
                assertThat(context).getFailure().hasMessageContainingAll("cannot lock " + type.getName(), reason));
    }
}
