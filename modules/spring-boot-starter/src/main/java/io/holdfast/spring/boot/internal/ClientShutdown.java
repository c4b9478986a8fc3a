// SPDX-License-Identifier: Apache-2.0
package io.holdfast.spring.boot.internal;

import io.holdfast.client.HoldfastClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.support.MergedBeanDefinitionPostProcessor;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.core.PriorityOrdered;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/**
 * Closes the client beans in place of Spring, after all other beans and the tasks of their executors.
 *
 * <p>Spring destroys beans in the reverse order of their creation, and creates this post-processor before all ordinary
 * beans. Dependencies between beans cannot express this order, because a client may itself depend on an executor.
 */
final class ClientShutdown implements MergedBeanDefinitionPostProcessor, PriorityOrdered, DisposableBean {
    private static final long CHECK_MILLIS = 20;

    private final Set<String> singletons = ConcurrentHashMap.newKeySet();
    private final Set<String> takenOver = ConcurrentHashMap.newKeySet();
    private final List<HoldfastClient> clients = new CopyOnWriteArrayList<>();
    private final Map<String, ExecutorService> executors = new ConcurrentHashMap<>();
    private volatile Duration timeout = Duration.ofSeconds(30);

    @Override
    public int getOrder() {
        return LOWEST_PRECEDENCE;
    }

    @Override
    public void postProcessMergedBeanDefinition(RootBeanDefinition definition, Class<?> type, String name) {
        if (definition.isSingleton()) {
            singletons.add(name);
            // An empty name means that the application closes this client itself.
            if (type == HoldfastClient.class && !"".equals(definition.getDestroyMethodName())) {
                definition.setDestroyMethodName("");
                takenOver.add(name);
            }
        }
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof HoldfastClient client && takenOver.contains(name)) {
            clients.add(client);
        } else if (bean instanceof HoldfastProperties properties) {
            timeout = properties.shutdownTimeout();
        } else if (singletons.contains(name)) {
            ExecutorService pool = poolOf(bean);
            if (pool != null) {
                executors.put(name, pool);
            }
        }
        return bean;
    }

    private static @Nullable ExecutorService poolOf(Object bean) {
        try {
            if (bean instanceof ThreadPoolTaskExecutor executor) {
                return executor.getThreadPoolExecutor();
            }
            if (bean instanceof ThreadPoolTaskScheduler scheduler) {
                return scheduler.getScheduledExecutor();
            }
        } catch (IllegalStateException e) {
            return null; // a subclass that delegates has no pool of its own
        }
        return bean instanceof ExecutorService pool ? pool : null;
    }

    @Override
    public void destroy() {
        try {
            awaitTasks();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            clients.forEach(HoldfastClient::close);
        }
    }

    /** Waits while a client may hold something, because Spring shuts many executors down without waiting for them. */
    private void awaitTasks() throws InterruptedException {
        long begun = System.nanoTime();
        while (clients.stream().anyMatch(client -> client.sessionId() != 0)) {
            executors.values().removeIf(pool -> !isFinishing(pool));
            if (executors.isEmpty()) {
                return;
            }
            if (Duration.ofNanos(System.nanoTime() - begun).compareTo(timeout) >= 0) {
                LogFactory.getLog(ClientShutdown.class)
                        .warn("closing the client under running tasks, which lose their locks executors="
                                + executors.keySet() + " holdfast.shutdown-timeout=" + timeout);
                return;
            }
            Thread.sleep(CHECK_MILLIS);
        }
    }

    private static boolean isFinishing(ExecutorService pool) {
        if (pool instanceof ScheduledThreadPoolExecutor scheduler && scheduler.getActiveCount() == 0) {
            return false; // it terminates only after its delayed tasks, which may be due in hours
        }
        try {
            return pool.isShutdown() && !pool.isTerminated();
        } catch (IllegalStateException | UnsupportedOperationException e) {
            return false; // the executors of an application server do not report their state
        }
    }
}
