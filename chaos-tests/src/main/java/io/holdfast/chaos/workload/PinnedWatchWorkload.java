// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.grpc.ManagedChannel;
import io.holdfast.chaos.cluster.ClusterClients;
import io.holdfast.client.dict.SharedDict;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Watches at any node, whatever its state. The Java client prefers the leader, and hides some faults of a node, so this
 * workload records the responses themselves.
 */
final class PinnedWatchWorkload implements Workload {
    /** Window of HTTP/2. It is small, so that a slow watcher soon blocks its call in the node. */
    private static final int WINDOW_BYTES = 1_024;

    private final OpenObjects<SharedDict<String, Long>> dicts = PairedDict.dicts();
    private final Map<String, ManagedChannel> channels = new HashMap<>();
    private @Nullable PinnedWatch current;
    private @Nullable PinnedWatch tooOld;

    @Override
    public String description() {
        return "Writes pairs of entries, and moves a watch between all nodes; also starts watches that are too old.";
    }

    @Override
    public List<String> essentialCalls() {
        return List.of("write", "changes", "too-old");
    }

    @Override
    public void step(Worker worker) {
        PairedDict dict = new PairedDict(dicts.get(worker, worker.epoch()));
        dict.write(worker);
        PinnedWatch watch = current;
        if (watch == null || worker.oneIn(20)) {
            restart(worker, dict);
        } else if (!watch.isOpen() || worker.oneIn(10)) {
            watch.moveTo(anyNode(worker), worker.oneIn(3));
        } else {
            watch.readOne();
            if (worker.oneIn(4)) {
                watch.requestProgress(watch.dict().read());
            }
        }
    }

    /** Starts at the latest revision, which a follower has often not applied yet. */
    private void restart(Worker worker, PairedDict dict) {
        long revision = dict.read();
        current = replace(worker, current, dict, revision);
        tooOld = replace(worker, tooOld, dict, PinnedWatch.TOO_OLD);
    }

    private PinnedWatch replace(Worker worker, @Nullable PinnedWatch previous, PairedDict dict, long after) {
        if (previous != null) {
            previous.close();
        }
        PinnedWatch watch = new PinnedWatch(
                dict,
                worker.program().prefix() + dict.recorded().key(),
                new PairedDict.WatchId(worker.program().unique(), after, worker.oneIn(3)));
        watch.moveTo(anyNode(worker), false);
        return watch;
    }

    private ManagedChannel anyNode(Worker worker) {
        String[] addresses = worker.program().addresses().split(",", -1);
        ManagedChannel channel = channels.computeIfAbsent(
                addresses[worker.choose(addresses.length)].strip(),
                address -> ClusterClients.channel(address)
                        .flowControlWindow(WINDOW_BYTES)
                        .build());
        channel.resetConnectBackoff();
        return channel;
    }
}
