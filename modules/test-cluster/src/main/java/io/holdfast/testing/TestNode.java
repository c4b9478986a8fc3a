// SPDX-License-Identifier: Apache-2.0
package io.holdfast.testing;

import io.holdfast.server.config.NodeConfig;
import io.holdfast.server.node.Node;
import io.holdfast.server.node.NodeStartException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * One node of the test cluster. Its configuration remains while the node is stopped and started.
 *
 * <p>A node that can no longer be trusted halts its process. Here that would end the test run without a message. So the
 * node is closed, and the error is kept to fail the test.
 */
final class TestNode {
    private final NodeConfig config;
    private final AtomicReference<@Nullable TestClusterException> fault = new AtomicReference<>();
    private volatile @Nullable Node node;
    private volatile boolean stopping;

    TestNode(NodeConfig config) {
        this.config = config;
    }

    String name() {
        return config.self().name();
    }

    /** Starts the node. Its ports are open when this method returns. */
    synchronized void start() throws NodeStartException {
        stopping = false;
        node = Node.start(config, this::emergency);
    }

    /** Closes the node in order if it runs, and waits for any other thread that starts or stops it. */
    synchronized void stop() {
        stopping = true;
        Node running = node;
        node = null;
        if (running != null) {
            running.close();
        }
    }

    boolean isRunning() {
        return node != null;
    }

    boolean isServing() {
        Node running = node;
        return running != null && running.isServing();
    }

    /** Returns the reason why the node is not ready; empty if it is. */
    String notReady() {
        Node running = node;
        return running == null ? "stopped" : running.notReady();
    }

    /** Returns the reason why the node stopped by itself, or null if it did not. */
    @Nullable
    TestClusterException fault() {
        return fault.get();
    }

    private void emergency(String why, @Nullable Throwable cause) {
        TestClusterException stopped =
                new TestClusterException("The node " + name() + " stopped itself: " + why + ".", cause);
        // While a node closes, its parts may find each other closed.
        if (!stopping && fault.compareAndSet(null, stopped)) {
            // Close it in another thread: this one belongs to the node, and closing waits for the node's threads.
            Thread closing = new Thread(this::stop, "closing-" + name());
            closing.setDaemon(true);
            closing.start();
        }
        throw stopped;
    }
}
