// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.stream;

import io.holdfast.protocol.v1.Hello;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.function.Consumer;

/**
 * Holds the Hellos that arrive while the cluster elects a leader. Their clients learn the new leader as soon as this
 * node does, and need not connect again and again meanwhile. The queue has at most one Hello for each open stream.
 *
 * <p>Safe for any thread.
 */
final class HelloQueue {
    /** Maximum time in the queue. A client waits 500 ms for an answer before it tries another node. */
    static final long MAX_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private final Queue<Waiting> waiting = new ConcurrentLinkedQueue<>();

    private record Waiting(SessionStream stream, Hello hello, long since) {}

    void add(SessionStream stream, Hello hello, long now) {
        waiting.add(new Waiting(stream, hello, now));
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    /**
     * Removes the Hellos that can be answered.
     *
     * @param answer answers a Hello, and returns false if it must stay in the queue
     * @param giveUp answers a Hello that was in the queue for the maximum time
     */
    void answer(long now, BiPredicate<SessionStream, Hello> answer, Consumer<SessionStream> giveUp) {
        waiting.removeIf(each -> {
            if (each.stream().isClosed() || answer.test(each.stream(), each.hello())) {
                return true;
            }
            boolean isOver = now - each.since() >= MAX_WAIT_NANOS;
            if (isOver) {
                giveUp.accept(each.stream());
            }
            return isOver;
        });
    }
}
