// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.admin;

import io.holdfast.protocol.v1.NodeStatus;
import io.holdfast.protocol.v1.NotLeader;
import io.holdfast.server.config.NodeConfig;
import io.holdfast.server.gateway.Gateway;
import io.holdfast.server.housekeeping.DiskGuard;
import io.holdfast.server.housekeeping.MemberDisks;
import io.holdfast.server.metrics.DiskReading;
import io.holdfast.server.raft.FileTrees;
import io.holdfast.server.raft.RaftNode;
import io.holdfast.statemachine.Kernel;
import java.time.Duration;
import java.util.Optional;

/** Creates the status of a node. */
final class StatusReport {
    /** Least time between two readings of the sizes on disk, because each visits every file. */
    private static final Duration SIZES_PERIOD = Duration.ofSeconds(1);

    private final NodeConfig config;
    private final NodeInfo node;
    private final Gateway gateway;
    private final DiskGuard disk;
    private final MemberDisks memberDisks;
    private final DiskReading reading;
    private volatile NodeStatus sizes = NodeStatus.getDefaultInstance();

    StatusReport(NodeConfig config, NodeInfo node, Gateway gateway, DiskGuard disk, MemberDisks memberDisks) {
        this.config = config;
        this.node = node;
        this.gateway = gateway;
        this.disk = disk;
        this.memberDisks = memberDisks;
        this.reading = new DiskReading("sizes-" + config.self().name(), SIZES_PERIOD, this::readSizes);
    }

    private void readSizes() {
        sizes = NodeStatus.newBuilder()
                .setDiskUsedBytes(FileTrees.bytes(config.self().data()))
                .setDiskFreeBytes(disk.freeBytes())
                .setStoreBytes(FileTrees.bytes(config.self().data().resolve("store")))
                .setLogBytes(
                        node.raft().map(raft -> raft.snapshots().logBytes()).orElse(0L))
                .build();
    }

    NodeStatus create() {
        Optional<RaftNode> raft = node.raft();
        reading.refresh(raft.isPresent() && raft.get().stalls().isStalled());
        Runtime runtime = Runtime.getRuntime();
        boolean serving = gateway.leaderTerm() != null;
        NodeStatus.Builder status = sizes.toBuilder()
                .setCluster(config.cluster())
                .setClusterId(node.cluster())
                .setNode(config.self().name())
                .setState(node.state())
                .setServing(serving)
                .setRelays(true)
                .setConnections(gateway.streams().connections())
                .setWatches(node.watches())
                .addAllMembers(node.members())
                .setHeapUsedBytes(runtime.totalMemory() - runtime.freeMemory())
                .setHeapMaxBytes(runtime.maxMemory())
                .setProcessId(ProcessHandle.current().pid())
                .setVersion(Release.withCommit())
                .setMaxVersion(config.maxVersion())
                .addAllLowDisks(memberDisks.lowNodes())
                .setNotReady(node.notReady());
        leader(status, serving);
        raft.ifPresent(started -> progress(status, started));
        return status.build();
    }

    private void leader(NodeStatus.Builder status, boolean serving) {
        if (serving) {
            status.setLeader(config.self().name())
                    .setLeaderAddress(config.self().advertised().client().toString());
        } else {
            NotLeader hint = node.hint();
            status.setLeader(hint.getLeader()).setLeaderAddress(hint.getLeaderAddress());
        }
    }

    private static void progress(NodeStatus.Builder status, RaftNode raft) {
        status.setTerm(raft.info().getCurrentTerm())
                .setAppliedIndex(raft.info().getLastAppliedIndex())
                .setCommittedIndex(raft.committedIndex())
                .setSnapshotIndex(raft.snapshots().latestIndex())
                .addAllMembership(raft.progress().members())
                .setLogEnd(raft.logEnd())
                .setStalled(raft.stalls().isStalled());
        Kernel kernel = raft.state().kernel();
        if (kernel != null) {
            status.setRevision(kernel.revision())
                    .setLogTimeNanos(kernel.logTime())
                    .setClusterVersion(kernel.version())
                    .setSessions(kernel.sessionCount());
        }
    }
}
