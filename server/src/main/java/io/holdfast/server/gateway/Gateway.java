// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway;

import io.holdfast.server.config.NodeConfig;
import io.holdfast.server.gateway.admission.Admission;
import io.holdfast.server.gateway.admission.GatewaySecurity;
import io.holdfast.server.gateway.admission.LowDisk;
import io.holdfast.server.gateway.log.Batcher;
import io.holdfast.server.gateway.log.Confirmations;
import io.holdfast.server.gateway.log.LeaderLog;
import io.holdfast.server.gateway.log.LeaderTerm;
import io.holdfast.server.gateway.log.Leadership;
import io.holdfast.server.gateway.log.OperatorRequests;
import io.holdfast.server.gateway.log.VersionGate;
import io.holdfast.server.gateway.stream.ClusterDirectory;
import io.holdfast.server.gateway.stream.GatewayMetrics;
import io.holdfast.server.gateway.stream.SessionService;
import io.holdfast.server.gateway.stream.StreamUpkeep;
import io.holdfast.server.threads.NodeThreads;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Serves the clients of a node. This class connects the parts that a request passes: the {@link SessionService}
 * receives it, {@link Admission} checks it, and the {@link Batcher} appends it to the log.
 */
public final class Gateway implements AutoCloseable {
    private final ExecutorService control;
    private final Leadership leadership;
    private final LeaderLog log;
    private final SessionService service;
    private final StreamUpkeep streams;

    /**
     * @param lowDisk returns a node whose disk is low: commands that make the state grow are refused then
     */
    public Gateway(
            NodeConfig config,
            ClusterDirectory directory,
            GatewayMetrics metrics,
            Supplier<Optional<LowDisk>> lowDisk,
            GatewaySecurity security) {
        String node = config.self().name();
        this.control = NodeThreads.single("gateway-" + node);
        this.leadership = new Leadership(config, metrics.limits(), this::endStreams);
        Batcher batcher = new Batcher(
                "batcher-" + node,
                config.raft().entriesInFlight(),
                config.raft().entryBytes(),
                leadership,
                metrics.registry(),
                System::nanoTime);
        this.log = new LeaderLog(
                leadership, batcher, new Confirmations(System::nanoTime), new OperatorRequests(batcher, leadership));
        Admission admission = new Admission(
                config.limits().valueBytes(),
                lowDisk,
                metrics.limits()::refused,
                new VersionGate(leadership::version),
                directory::hasObject);
        Admission.loadDescriptors();
        if (config.members().size() > 1) {
            Admission.loadKinds();
        }
        this.service = new SessionService(config, directory, log, admission, security, metrics);
        this.streams = service.upkeep();
        batcher.start(service::newBatch);
    }

    /**
     * Drops what is in no entry yet, and ends the streams that are open now. Another thread ends the streams: the
     * caller may be a thread of Ratis, which must not block.
     */
    private void endStreams() {
        log.batcher().clear();
        log.confirmations().clear();
        Runnable endStreams = streams.abandonAll();
        Runnable failRequests = log.operators().removeAll();
        if (!control.isShutdown()) {
            control.execute(() -> {
                endStreams.run();
                failRequests.run();
            });
        }
    }

    public SessionService service() {
        return service;
    }

    public StreamUpkeep streams() {
        return streams;
    }

    public LeaderLog log() {
        return log;
    }

    public Leadership leadership() {
        return leadership;
    }

    /** Returns the state of the term in which this node leads; null if it does not lead. */
    public @Nullable LeaderTerm leaderTerm() {
        return leadership.current();
    }

    public OperatorRequests operators() {
        return log.operators();
    }

    @Override
    public void close() {
        leadership.stop();
        log.batcher().close();
        control.shutdown();
        service.close();
    }
}
