// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.tls;

import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.holdfast.server.threads.NodeThreads;
import java.time.Duration;
import java.util.Comparator;
import java.util.concurrent.Executor;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Thread for the cryptography of handshakes, which would delay all connections of an event loop. It continues the
 * handshakes that it has begun, and then begins the newest: under overload, a client gives up an old connection before
 * its handshake could end.
 *
 * <p>Each open connection has at most one task in the queue. Safe for any thread.
 */
final class HandshakeThread {
    private static final Comparator<Runnable> NEXT_FIRST = Comparator.comparing(
            Task.class::cast,
            Comparator.comparing(Task::continues)
                    .thenComparingLong(Task::number)
                    .reversed());

    private final ThreadPoolExecutor thread;
    private final AtomicLong numbers = new AtomicLong();

    private record Task(boolean continues, long number, Runnable work) implements Runnable {
        @Override
        public void run() {
            work.run();
        }
    }

    HandshakeThread(String name) {
        this.thread = NodeThreads.pool(name, 1, Duration.ofSeconds(10), new PriorityBlockingQueue<>(16, NEXT_FIRST));
    }

    /** Returns the executor for the tasks of one connection. The end of the connection drops its waiting task. */
    Executor of(Channel connection) {
        AtomicReference<@Nullable Task> last = new AtomicReference<>();
        var _ = connection.closeFuture().addListener(closed -> {
            Task task = last.get();
            if (task != null) {
                thread.remove(task);
            }
        });
        return work -> {
            if (connection.isOpen()) {
                Task task = new Task(last.get() != null, numbers.incrementAndGet(), work);
                last.set(task);
                thread.execute(task);
            }
        };
    }
}
