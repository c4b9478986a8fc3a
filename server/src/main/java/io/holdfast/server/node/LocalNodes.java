// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.node;

import com.google.common.util.concurrent.Uninterruptibles;
import io.holdfast.server.config.NodeConfig;
import io.holdfast.server.threads.NodeThreads;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Nodes in this process, by name, for the clusters of tests. Thread-safe.
 *
 * <p>A node that can no longer be trusted halts its process. Here that would end the test run without a message, so its
 * error goes to a handler instead.
 */
public final class LocalNodes implements AutoCloseable {
    private final Map<String, Slot> slots = new ConcurrentSkipListMap<>();
    private final List<String> fatalErrors = new CopyOnWriteArrayList<>();

    /** Place of one node. Its monitor makes a stop wait for any other thread that starts or stops the node. */
    private static final class Slot {
        volatile @Nullable Node node;
        volatile @Nullable GuestNode guest;
    }

    private Slot slot(String name) {
        return slots.computeIfAbsent(name, absent -> new Slot());
    }

    /** Starts a node that stays open after a {@linkplain #fatalErrors fatal error}. Returns with its ports open. */
    public Node start(NodeConfig config) throws NodeStartException {
        String name = config.self().name();
        Slot slot = slot(name);
        synchronized (slot) {
            Node started = Node.start(config, (reason, cause) -> {
                LoggerFactory.getLogger(LocalNodes.class)
                        .warn("node stopped itself node={} reason={}", name, reason, cause);
                fatalErrors.add(name + ": " + reason);
            });
            slot.node = started;
            return started;
        }
    }

    /** Starts a node that closes itself after a {@linkplain #failure fatal error}, as a node in an application does. */
    public void startGuest(NodeConfig config) throws NodeStartException {
        Slot slot = slot(config.self().name());
        synchronized (slot) {
            GuestNode started = GuestNode.start(config, failure -> {});
            slot.guest = started;
            slot.node = started.node();
        }
    }

    /** Closes a node in the same way as SIGTERM, if it runs. */
    public void stop(String name) {
        Slot slot = slot(name);
        synchronized (slot) {
            GuestNode guest = slot.guest;
            Node running = slot.node;
            slot.node = null;
            if (guest != null) {
                guest.close();
            } else if (running != null) {
                running.close();
            }
        }
    }

    /** Returns the fatal error of the last guest with that name. */
    public Optional<GuestNode.Failure> failure(String name) {
        return Optional.ofNullable(slot(name).guest).flatMap(GuestNode::failure);
    }

    /** Returns the node, or null if it does not run. */
    public @Nullable Node node(String name) {
        return slot(name).node;
    }

    /** Returns the sorted names of the nodes that run. */
    public List<String> running() {
        return names(node -> true);
    }

    /** Returns the sorted names of the nodes that lead and serve. A deposed leader may still be among them. */
    public List<String> serving() {
        return names(Node::isServing);
    }

    private List<String> names(Predicate<Node> wanted) {
        return slots.keySet().stream()
                .filter(name -> {
                    Node node = node(name);
                    return node != null && wanted.test(node);
                })
                .toList();
    }

    /** Returns the reason why the node is not ready; empty if it is. */
    public String notReady(String name) {
        Node node = node(name);
        return node == null ? "stopped" : node.notReady();
    }

    /** Returns the fatal errors of the nodes that are no guests, each as "n1: reason". */
    public List<String> fatalErrors() {
        return List.copyOf(fatalErrors);
    }

    /**
     * Stops all nodes at the same time. One after the other, each would try to transfer its leadership to a remaining
     * node. The nodes may be started again.
     */
    @Override
    public void close() {
        List<Thread> stopping = slots.keySet().stream()
                .map(name -> NodeThreads.create("stopping-" + name, () -> stop(name)))
                .toList();
        stopping.forEach(Thread::start);
        stopping.forEach(Uninterruptibles::joinUninterruptibly);
    }

    /** Returns whether each node is ready, for messages. */
    @Override
    public String toString() {
        return slots.keySet().stream()
                .map(name -> name + (notReady(name).isEmpty() ? " is ready" : " is not ready (" + notReady(name) + ")"))
                .collect(Collectors.joining(", "));
    }
}
