// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.testbed;

import io.holdfast.chaos.cluster.ProcessCluster;
import io.holdfast.chaos.history.Recorder;
import io.holdfast.chaos.history.RunKeys;
import io.holdfast.protocol.v1.NodeStatus;
import io.holdfast.server.remote.CommandFailedException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Records each term in which a node serves. Each node has its own thread, because a paused node does not answer. */
final class LeaderWatch implements AutoCloseable {

    private final ScheduledExecutorService threads;
    private final Recorder recorder;
    private long term;

    LeaderWatch(ProcessCluster cluster, Recorder recorder) {
        this.recorder = recorder;
        threads = Executors.newScheduledThreadPool(cluster.nodes().size());
        for (String node : cluster.nodes()) {
            Future<?> _ = threads.scheduleWithFixedDelay(() -> sample(cluster, node), 0, 250, TimeUnit.MILLISECONDS);
        }
    }

    private void sample(ProcessCluster cluster, String node) {
        try {
            observe(cluster.status(node));
        } catch (CommandFailedException e) {
            // A node that does not answer does not serve.
        }
    }

    synchronized void observe(NodeStatus status) {
        if (status.getServing() && status.getTerm() > term && !threads.isShutdown()) {
            term = status.getTerm();
            recorder.note(RunKeys.LEADER, status.getNode(), "", term);
        }
    }

    /** Returns the latest term in which a node has served. */
    synchronized long term() {
        return term;
    }

    @Override
    public synchronized void close() {
        threads.shutdownNow();
    }
}
