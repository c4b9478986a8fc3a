// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.stream;

import io.holdfast.protocol.SessionId;
import io.holdfast.server.config.NodeConfig;
import io.holdfast.server.gateway.admission.Admission;
import io.holdfast.server.gateway.admission.GatewaySecurity;
import io.holdfast.server.gateway.admission.Permissions;
import io.holdfast.server.gateway.log.Batcher;
import io.holdfast.server.gateway.log.LeaderLog;
import io.holdfast.server.gateway.log.Leadership;
import io.holdfast.server.metrics.LogLimit;
import java.util.Optional;

/** Creates the parts that serve the streams of a node, and connects them. */
final class StreamContext {
    final Leadership leadership;
    final Batcher batcher;
    final boolean restsWithEntries;
    final ClusterDirectory directory;
    final UnopenedStreams unopened;
    final OpenCursors cursors;
    final FlowControl flow;
    final KeepAliveReceiver keepAlives;
    final Permissions permissions;
    final StreamRegistry streams;
    final SessionHandshake handshake;
    final ResultDelivery delivery;
    final SessionStream.Shared shared;

    StreamContext(
            NodeConfig config,
            ClusterDirectory directory,
            LeaderLog log,
            Admission admission,
            GatewaySecurity security,
            GatewayMetrics metrics) {
        NodeConfig.Counts counts = config.limits().counts();
        this.leadership = log.leadership();
        this.batcher = log.batcher();
        this.restsWithEntries = config.sessions().restWithEntries();
        this.directory = directory;
        this.unopened = new UnopenedStreams(counts.unopenedConnections(), metrics.limits());
        this.cursors = new OpenCursors(config.self().name());
        this.flow = new FlowControl(config.limits(), log.batcher());
        Notices notices = new Notices(directory, log.confirmations(), flow);
        this.keepAlives = new KeepAliveReceiver(log, unopened, notices, this::streamOf, this::attached);
        this.permissions = new Permissions(leadership, security);
        OpenStreams open = new OpenStreams(counts.connections(), unopened, permissions::areEnforced, metrics.limits());
        this.streams = new StreamRegistry(open, flow, cursors, keepAlives, notices, leadership);
        StreamLogins logins = new StreamLogins(security.authenticator(), permissions, open);
        this.handshake = new SessionHandshake(config, directory, log, logins, streams, metrics);
        this.delivery = new ResultDelivery(log, streams, handshake, cursors, flow, metrics);
        this.shared = new SessionStream.Shared(
                flow,
                permissions,
                metrics,
                new LogLimit(),
                stream -> new RequestRouter(stream, admission, permissions, log.batcher(), cursors, delivery),
                streams::remove);
        metrics.watch(flow);
        flow.watch(metrics.limits());
    }

    private int attached() {
        return streams.attached();
    }

    private Optional<SessionStream> streamOf(SessionId session) {
        return Optional.ofNullable(streams.of(session));
    }
}
