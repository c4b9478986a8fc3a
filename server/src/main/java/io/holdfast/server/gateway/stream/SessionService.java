// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.stream;

import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.holdfast.protocol.v1.ClientFrame;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.KeepAliveAnswer;
import io.holdfast.protocol.v1.Outcome;
import io.holdfast.protocol.v1.ServerFrame;
import io.holdfast.protocol.v1.SessionKeepAlive;
import io.holdfast.protocol.v1.SessionsGrpc;
import io.holdfast.server.access.Credentials;
import io.holdfast.server.config.NodeConfig;
import io.holdfast.server.gateway.admission.Admission;
import io.holdfast.server.gateway.admission.GatewaySecurity;
import io.holdfast.server.gateway.log.Batcher;
import io.holdfast.server.gateway.log.LeaderLog;
import io.holdfast.server.gateway.log.LeaderTerm;
import java.io.IOException;
import java.util.Optional;

/** Accepts the streams of clients. A node that does not lead refers them to the leader. */
public final class SessionService extends SessionsGrpc.SessionsImplBase implements AutoCloseable {
    final StreamContext context;

    public SessionService(
            NodeConfig config,
            ClusterDirectory directory,
            LeaderLog log,
            Admission admission,
            GatewaySecurity security,
            GatewayMetrics metrics) {
        this.context = new StreamContext(config, directory, log, admission, security, metrics);
    }

    @Override
    public StreamObserver<ClientFrame> connect(StreamObserver<ServerFrame> responses) {
        SessionStream stream = new SessionStream(context.shared, (ServerCallStreamObserver<ServerFrame>) responses);
        context.streams.add(stream);
        return new SessionCall(context, stream);
    }

    @Override
    public StreamObserver<SessionKeepAlive> keepAlive(StreamObserver<KeepAliveAnswer> responses) {
        return context.keepAlives.open((ServerCallStreamObserver<KeepAliveAnswer>) responses);
    }

    /**
     * Runs a command that does not wait, for a caller without a session. Blocks for at most 30 seconds.
     *
     * @return empty if it is not known whether the command has taken effect
     * @throws IOException if the command was not sent
     */
    public Optional<Outcome> runAlone(Credentials credentials, Command command) throws IOException {
        LocalSession session = new LocalSession();
        SessionStream stream = new SessionStream(context.shared, session);
        stream.identity.present(credentials);
        context.streams.add(stream);
        return session.run(new SessionCall(context, stream), credentials.address(), command);
    }

    /** Returns an empty batch whose results go to the streams. */
    public Batcher.Batch newBatch(LeaderTerm term) {
        return new RequestBatch(term, context.delivery);
    }

    public StreamUpkeep upkeep() {
        return new StreamUpkeep(context);
    }

    @Override
    public void close() {
        context.cursors.close();
    }
}
