// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.health;

import io.holdfast.protocol.v1.MemberStatus;
import io.holdfast.server.admin.Release;
import io.holdfast.server.config.NodeConfig;
import io.holdfast.server.gateway.Gateway;
import io.holdfast.server.housekeeping.DiskGuard;
import io.holdfast.server.housekeeping.MemberDisks;
import io.holdfast.server.metrics.DiskReading;
import io.holdfast.server.metrics.LimitMetrics;
import io.holdfast.server.raft.RaftNode;
import io.holdfast.server.raft.StateHashService;
import io.holdfast.statemachine.Kernel;
import io.holdfast.statemachine.access.Policy;
import io.holdfast.statemachine.store.StoreStatistics;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/** Metrics of the JVM and of the parts of a node. */
public final class NodeMetrics implements AutoCloseable {
    private final NodeConfig config;
    private final PrometheusMeterRegistry registry;
    private final JvmGcMetrics gc = new JvmGcMetrics();

    /** Updates of the gauges that need a search. They run before each scrape. */
    private final List<Runnable> updates = new CopyOnWriteArrayList<>();

    private volatile @Nullable StateMetrics state;

    // Values that need the disk or the store. They keep their last values while either hangs.
    private volatile double freeBytes = Double.NaN;
    private volatile double logBytes = Double.NaN;
    private volatile StoreStatistics statistics = StoreStatistics.NONE;

    /** Registers the metrics that exist before Raft starts. */
    public NodeMetrics(NodeConfig config, PrometheusMeterRegistry registry, Supplier<String> notReady) {
        this.config = config;
        this.registry = registry;
        new JvmMemoryMetrics().bindTo(registry);
        new JvmThreadMetrics().bindTo(registry);
        new ProcessorMetrics().bindTo(registry);
        new FileDescriptorMetrics().bindTo(registry); // each connection takes one
        gc.bindTo(registry);
        Gauge.builder("holdfast.build.info", () -> 1)
                .description("Name and release of this node")
                .tag("node", config.self().name())
                .tag("version", Release.version())
                .tag("java", Runtime.version().toString())
                .register(registry);
        flag(
                "ready",
                "this node is a member and has caught up",
                () -> notReady.get().isEmpty());
    }

    /** Registers the metrics of a node that has started Raft. */
    public void watch(LimitMetrics limits, RaftNode raft, Gateway gateway, DiskGuard disk, MemberDisks memberDisks) {
        log(raft);
        store(raft);
        flag("leader", "this node leads and serves sessions", () -> gateway.leaderTerm() != null);
        gauge("connections", "Open session streams", gateway.streams()::connections);
        gauge("queued.bytes", "Requests that are in no entry yet", gateway.streams()::queuedBytes);
        gauge("disk.free.bytes", "Free space on the volume of the data folder", () -> freeBytes);
        flag("stalled", "an operation on the disk of this node makes no progress", raft.stalls()::isStalled);
        flag("disk.low", "the disk of this node is low", disk::isLow);
        gauge(
                "disk.low.members",
                "Members with low disks; only the leader reports other members",
                () -> memberDisks.lowNodes().size());
        limits.watch(
                StateHashService.LIMIT,
                raft.state().hashes().limit(),
                raft.state().hashes(),
                StateHashService::running);
        LabelledGauges<MemberStatus> peers = new LabelledGauges<>(registry, "peer", MemberStatus::getNode)
                .add(
                        "peer.lag.entries",
                        "Committed entries that the peer has not confirmed",
                        MemberStatus::getLagEntries)
                .add(
                        "peer.lag.seconds",
                        "Age of the oldest entry that the peer has not confirmed",
                        peer -> peer.getLagMillis() / 1e3)
                .add(
                        "peer.last.contact.seconds",
                        "Time since the last response of the peer",
                        peer -> peer.getLastContactMillis() / 1e3);
        updates.add(() -> peers.set(raft.progress().followers()));
        state = watchDisk(raft, disk);
    }

    private StateMetrics watchDisk(RaftNode raft, DiskGuard disk) {
        StateMetrics ofState = new StateMetrics(registry, raft, config.meteredQueues());
        DiskReading reading = new DiskReading("gauges-" + config.self().name(), () -> {
            freeBytes = (double) disk.freeBytes();
            logBytes = (double) raft.snapshots().logBytes();
            statistics = raft.state().storeStatistics();
            ofState.update();
        });
        updates.add(() -> reading.refresh(raft.stalls().isStalled()));
        return ofState;
    }

    private void log(RaftNode raft) {
        flag("has.leader", "this node has a leader", () -> raft.leader() != null);
        gauge("members", "Voters of the Raft group", () -> raft.peers().size());
        gauge("term", "Raft term", () -> raft.info().getCurrentTerm());
        gauge("commit.index", "Index of the last committed entry", raft::committedIndex);
        gauge(
                "applied.index",
                "Index of the last applied entry",
                () -> raft.info().getLastAppliedIndex());
        gauge("snapshot.index", "Index of the last snapshot", raft.snapshots()::latestIndex);
        gauge(
                "unsnapped.bytes",
                "Bytes that were applied since the last snapshot",
                raft.snapshots().since()::bytes);
        gauge("log.bytes", "Size of the Raft log on disk", () -> logBytes);
    }

    private void store(RaftNode raft) {
        gauge("sessions", "Open sessions", () -> read(raft, Kernel::sessionCount));
        gauge(
                "feeds",
                "Names and prefixes whose events are kept for watches",
                () -> read(raft, kernel -> kernel.history().feeds().size()));
        gauge(
                "history.bytes",
                "Size of the events that are kept for watches",
                () -> read(raft, kernel -> kernel.history().bytes()));
        gauge("cluster.version", "Cluster version in the state of this node", () -> read(raft, Kernel::version));
        gauge("store.file.bytes", "Size of the files of RocksDB", () -> statistics.fileBytes());
        gauge("store.memory.bytes", "Memtables and block cache of RocksDB", () -> statistics.memoryBytes());
        gauge(
                "store.pending.compaction.bytes",
                "Data that RocksDB still has to compact",
                () -> statistics.pendingCompactionBytes());
        FunctionCounter.builder("holdfast.store.stalls", this, metrics -> metrics.statistics.stalls())
                .description("Times that RocksDB has delayed or stopped writes")
                .register(registry);
    }

    private static double read(RaftNode raft, ToDoubleFunction<Kernel> value) {
        Kernel kernel = raft.state().kernel();
        return kernel == null ? Double.NaN : value.applyAsDouble(kernel);
    }

    private void flag(String name, String condition, BooleanSupplier value) {
        gauge(name, "1 if " + condition + ", else 0", () -> value.getAsBoolean() ? 1 : 0);
    }

    private void gauge(String name, String description, Supplier<Number> value) {
        Gauge.builder("holdfast." + name, value).description(description).register(registry);
    }

    /** Returns the metrics that a user may see, in the format of a content type. */
    public synchronized String scrape(String contentType, Policy policy, long user) {
        updates.forEach(Runnable::run);
        StateMetrics ofState = state;
        if (ofState != null) {
            ofState.show(policy, user);
        }
        return registry.scrape(contentType);
    }

    @Override
    public void close() {
        gc.close();
    }
}
