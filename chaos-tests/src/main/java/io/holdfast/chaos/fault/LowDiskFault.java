// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.fault;

import io.holdfast.chaos.checker.LivenessChecker;
import io.holdfast.chaos.cluster.Await;
import io.holdfast.chaos.testbed.Capability;
import io.holdfast.chaos.testbed.Testbed;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.dict.SharedDict;
import io.holdfast.client.errors.ResourceExhaustedException;
import io.holdfast.server.raft.FileTrees;
import java.time.Duration;

/**
 * Disk that the cluster's own data fills. The free space of the simulated volume follows the size of the node's data
 * folder, so writes work again only if the node deletes files.
 */
final class LowDiskFault implements Fault {
    /** Growth of the data folder at which the disk is low. A node may keep 48 MiB of its log. */
    private static final long ROOM_BYTES = 56L << 20;

    /** Size of the data. It exceeds the room, so the node must free it both in the log and in the store. */
    private static final long DATA_BYTES = 64L << 20;

    private static final int VALUE_BYTES = 512 << 10;

    /** Time after a delete in which the space must return. */
    private static final Duration RETURN_PATIENCE = Duration.ofSeconds(60);

    private String node = "";
    private long capacity;
    private long writes;

    @Override
    public String description() {
        return "Fills the disk of one node until the cluster refuses writes, and deletes the data.";
    }

    @Override
    public Capability needs() {
        return Capability.LIBRARIES;
    }

    @Override
    public Evidence inject(Testbed bed) {
        node = bed.victim();
        capacity = used(bed)
                + ROOM_BYTES
                + bed.cluster().config().forNode(node).disk().low();
        try (HoldfastClient client = bed.connect()) {
            SharedDict<Long, Long> probe = client.newDict(Long.class, Long.class);
            String name = bed.prefix() + "filling";
            fill(bed, client.dict(name, Long.class, byte[].class));
            if (!Await.within(LivenessChecker.BOUND, () -> !accepts(bed, probe))) {
                client.delete(name);
                return new Evidence(false, "no write was refused");
            }
            return bed.keepingSessions(() -> {
                long full = used(bed);
                long deleted = System.nanoTime();
                client.delete(name);
                Await.until(RETURN_PATIENCE, () -> accepts(bed, probe), "the disk of " + node + " is still low");
                return new Evidence(
                        true,
                        "writes were refused with " + (full >> 20) + " MiB on " + node + ", and accepted with "
                                + (used(bed) >> 20) + " MiB " + Evidence.since(deleted) + " after the delete");
            });
        }
    }

    private static void fill(Testbed bed, SharedDict<Long, byte[]> dict) {
        byte[] value = new byte[VALUE_BYTES];
        for (long key = 0; key < DATA_BYTES / VALUE_BYTES; key++) {
            bed.random().nextBytes(value); // the store compresses other values
            dict.put(key, value);
        }
    }

    /** Updates the free space of the volume, and returns whether the cluster accepts a new key. */
    private boolean accepts(Testbed bed, SharedDict<Long, Long> probe) {
        bed.equipment().system().setFreeSpace(node, Math.max(0, capacity - used(bed)));
        try {
            probe.put(++writes, 0L);
            return true;
        } catch (ResourceExhaustedException e) {
            return false;
        }
    }

    private long used(Testbed bed) {
        return FileTrees.bytes(bed.nodes().data(node));
    }
}
