// SPDX-License-Identifier: Apache-2.0
package io.holdfast.spring.boot.internal;

import io.holdfast.client.HoldfastClient;
import java.lang.reflect.Field;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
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
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.core.task.TaskDecorator;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.util.ReflectionUtils;

/**
 * Closes the client beans in place of Spring, after all other beans and the tasks of their executors, and then
 * the nodes.
 *
 * <p>Spring destroys beans in the reverse order of their creation, and creates this post-processor before all ordinary
 * beans. Dependencies between beans cannot express this order, because a client may itself depend on an executor.
 */
final class ClientShutdown implements MergedBeanDefinitionPostProcessor, PriorityOrdered, DisposableBean {
    private static final long CHECK_MILLIS = 20;

    private final Set<String> singletons = ConcurrentHashMap.newKeySet();
    private final Set<String> takenOver = ConcurrentHashMap.newKeySet();
    private final List<HoldfastClient> clients = new CopyOnWriteArrayList<>();
    private final List<AutoCloseable> nodes = new CopyOnWriteArrayList<>();
    private final Map<String, ExecutorService> executors = new ConcurrentHashMap<>();

    /** Threads that run a task of an executor without a pool, and the names of these beans. */
    private final Map<Thread, String> unpooled = new ConcurrentHashMap<>();

    private volatile Duration timeout = Duration.ofSeconds(30);

    @Override
    public int getOrder() {
        return LOWEST_PRECEDENCE;
    }

    @Override
    public void postProcessMergedBeanDefinition(RootBeanDefinition definition, Class<?> type, String name) {
        if (definition.isSingleton()) {
            singletons.add(name);
            boolean isOurs = type == HoldfastClient.class || type.getName().equals(OwnNode.CLASS_NAME);
            // An empty name means that the application closes this bean itself.
            if (isOurs && !"".equals(definition.getDestroyMethodName())) {
                definition.setDestroyMethodName("");
                takenOver.add(name);
            }
        }
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof HoldfastClient client && takenOver.contains(name)) {
            clients.add(client);
        } else if (bean instanceof AutoCloseable node && takenOver.contains(name)) {
            nodes.add(node);
        } else if (bean instanceof HoldfastProperties properties) {
            timeout = properties.shutdownTimeout();
        } else if (singletons.contains(name)) {
            ExecutorService pool = poolOf(bean);
            if (pool != null) {
                executors.put(name, pool);
            } else if (bean instanceof SimpleAsyncTaskExecutor executor) {
                track(executor, name);
            }
        }
        return bean;
    }

    /** Tracks the tasks of the executor that Boot uses for virtual threads. It has no getter for its decorator. */
    private void track(SimpleAsyncTaskExecutor executor, String name) {
        Field field = ReflectionUtils.findField(SimpleAsyncTaskExecutor.class, null, TaskDecorator.class);
        if (field == null || !field.trySetAccessible()) {
            LogFactory.getLog(ClientShutdown.class)
                    .warn("the client cannot wait for tasks at shutdown executor=" + name);
            return;
        }
        TaskDecorator own = (TaskDecorator) ReflectionUtils.getField(field, executor);
        executor.setTaskDecorator(task -> tracked(own == null ? task : own.decorate(task), name));
    }

    private Runnable tracked(Runnable task, String executor) {
        return () -> {
            boolean isOutermost = unpooled.putIfAbsent(Thread.currentThread(), executor) == null;
            try {
                task.run();
            } finally {
                if (isOutermost) {
                    unpooled.remove(Thread.currentThread());
                }
            }
        };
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
    public void destroy() throws Exception {
        try {
            awaitTasks();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            clients.forEach(HoldfastClient::close);
            for (AutoCloseable node : nodes) {
                node.close();
            }
        }
    }

    /** Waits while a client may hold something, because Spring shuts many executors down without waiting for them. */
    private void awaitTasks() throws InterruptedException {
        unpooled.remove(Thread.currentThread()); // a task may close the context
        long begun = System.nanoTime();
        while (clients.stream().anyMatch(client -> client.sessionId() != 0)) {
            executors.values().removeIf(pool -> !isFinishing(pool));
            Set<String> busy = new TreeSet<>(executors.keySet());
            busy.addAll(unpooled.values());
            if (busy.isEmpty()) {
                return;
            }
            if (Duration.ofNanos(System.nanoTime() - begun).compareTo(timeout) >= 0) {
                LogFactory.getLog(ClientShutdown.class)
                        .warn("closing the client under running tasks, which lose their locks executors=" + busy
                                + " holdfast.shutdown-timeout=" + timeout);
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
