// SPDX-License-Identifier: Apache-2.0
package io.holdfast.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.client.ConnectionState;
import io.holdfast.client.HoldfastClient;
import io.holdfast.server.config.FreePorts;
import io.holdfast.spring.boot.internal.HoldfastAutoConfiguration;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import net.javacrumbs.shedlock.core.LockProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.integration.support.locks.LockRegistry;
import org.springframework.scheduling.concurrent.SimpleAsyncTaskScheduler;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

@Timeout(120)
class StartAndShutdownIT {
    private final ApplicationContextRunner runner =
            new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(HoldfastAutoConfiguration.class));

    /** Returns an application whose client depends on the executor, so Spring alone would close the client first. */
    private <T> ApplicationContextRunner withExecutor(Class<T> type, Supplier<T> executor) {
        return runner.withBean("jobs", type, executor, bean -> bean.setDestroyMethodName("shutdown"))
                .withBean(HoldfastClient.class, () -> Cluster.NODES.connect(), bean -> bean.setDependsOn("jobs"));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 60})
    void client_closesAfterARunningJob_whetherSpringAwaitsItOrNot(int awaitedSeconds) {
        ThreadPoolTaskScheduler scheduler = new ThreadPoolTaskScheduler();
        scheduler.setWaitForTasksToCompleteOnShutdown(true);
        scheduler.setAwaitTerminationSeconds(awaitedSeconds);
        withExecutor(ThreadPoolTaskScheduler.class, () -> scheduler).run(context -> {
            HoldfastClient client = context.getBean(HoldfastClient.class);
            CountDownLatch begun = new CountDownLatch(1);
            Future<Boolean> job = scheduler.submit(() -> {
                begun.countDown();
                Cluster.await(scheduler.getScheduledExecutor()::isShutdown);
                return client.newEvent().await(Duration.ofMillis(200));
            });
            begun.await();

            context.close();

            assertThat(job.get()).isFalse();
            assertThat(client.state()).isEqualTo(ConnectionState.CLOSED);
        });
    }

    @Test
    void client_closesAfterAJobWithoutAPool_whoseDecoratorStays() {
        SimpleAsyncTaskScheduler scheduler = new SimpleAsyncTaskScheduler();
        CountDownLatch begun = new CountDownLatch(1);
        scheduler.setTaskDecorator(task -> () -> {
            begun.countDown();
            task.run();
        });
        runner.withBean("jobs", SimpleAsyncTaskScheduler.class, () -> scheduler)
                .withBean(HoldfastClient.class, () -> Cluster.NODES.connect())
                .run(context -> {
                    HoldfastClient client = context.getBean(HoldfastClient.class);
                    Future<Boolean> job = scheduler.submit(() -> {
                        Cluster.await(() -> !scheduler.isActive());
                        return client.newEvent().await(Duration.ofMillis(200));
                    });
                    begun.await();

                    context.close();

                    assertThat(job.get()).isFalse();
                    assertThat(client.state()).isEqualTo(ConnectionState.CLOSED);
                });
    }

    @Test
    void endlessJob_delaysTheShutdownOnlyUntilTheTimeout() {
        withExecutor(ExecutorService.class, Executors::newCachedThreadPool)
                .withPropertyValues("holdfast.shutdown-timeout=50ms")
                .run(context -> {
                    HoldfastClient client = context.getBean(HoldfastClient.class);
                    Future<Boolean> job = context.getBean(ExecutorService.class)
                            .submit(() -> client.newEvent().await(Duration.ofSeconds(25)));

                    context.close();

                    assertThatThrownBy(job::get).hasMessageContaining("The client was closed");
                });
    }

    @Test
    void lazyApplication_startsWithoutACluster_andTakesItsAddressesFromThePropertyOrTheEnvironment() {
        String variable = FreePorts.next().toString();
        String property = FreePorts.next().toString();
        ApplicationContextRunner lazy = runner.withPropertyValues("holdfast.lazy=true", "holdfast.connect-timeout=1ms")
                .withInitializer(context -> context.getEnvironment()
                        .getPropertySources()
                        .addLast(new SystemEnvironmentPropertySource(
                                "systemEnvironment", Map.of("HOLDFAST_ENDPOINTS", variable))));

        requireAttemptsAt(variable, lazy);
        requireAttemptsAt(property, lazy.withPropertyValues("holdfast.addresses[0]=" + property));
    }

    private static void requireAttemptsAt(String address, ApplicationContextRunner application) {
        application.run(context -> {
            assertThat(context).hasSingleBean(LockRegistry.class).hasSingleBean(LockProvider.class);
            assertThatThrownBy(context.getBean(HoldfastClient.class)::newEvent).hasMessageContaining(address);
        });
    }
}
