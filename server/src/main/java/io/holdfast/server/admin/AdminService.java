// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.admin;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.holdfast.protocol.v1.AccessChange;
import io.holdfast.protocol.v1.AccessChanged;
import io.holdfast.protocol.v1.AccessRules;
import io.holdfast.protocol.v1.AddMemberRequest;
import io.holdfast.protocol.v1.AdminGrpc;
import io.holdfast.protocol.v1.BackupChunk;
import io.holdfast.protocol.v1.BackupRequest;
import io.holdfast.protocol.v1.CollectGarbageRequest;
import io.holdfast.protocol.v1.EndSessionRequest;
import io.holdfast.protocol.v1.EndSessionResponse;
import io.holdfast.protocol.v1.GarbageCollected;
import io.holdfast.protocol.v1.GetAccessRequest;
import io.holdfast.protocol.v1.GetUsageRequest;
import io.holdfast.protocol.v1.IdentifyRequest;
import io.holdfast.protocol.v1.Identity;
import io.holdfast.protocol.v1.LeadershipTransferred;
import io.holdfast.protocol.v1.ListSessionsRequest;
import io.holdfast.protocol.v1.MemberChanged;
import io.holdfast.protocol.v1.MemberReplaced;
import io.holdfast.protocol.v1.NodeStatus;
import io.holdfast.protocol.v1.PreVoteRequest;
import io.holdfast.protocol.v1.PreVoteResponse;
import io.holdfast.protocol.v1.QuotaChange;
import io.holdfast.protocol.v1.QuotaChanged;
import io.holdfast.protocol.v1.RemoveMemberRequest;
import io.holdfast.protocol.v1.ReplaceMemberRequest;
import io.holdfast.protocol.v1.SessionPage;
import io.holdfast.protocol.v1.SnapshotTaken;
import io.holdfast.protocol.v1.StaleReadAnswer;
import io.holdfast.protocol.v1.StaleReadRequest;
import io.holdfast.protocol.v1.StateHash;
import io.holdfast.protocol.v1.StateHashRequest;
import io.holdfast.protocol.v1.StateHashTicket;
import io.holdfast.protocol.v1.StatusRequest;
import io.holdfast.protocol.v1.TakeSnapshotRequest;
import io.holdfast.protocol.v1.TransferLeadershipRequest;
import io.holdfast.protocol.v1.UsageReport;
import io.holdfast.server.access.Login;
import io.holdfast.server.config.Endpoint;
import io.holdfast.server.config.NodeConfig;
import io.holdfast.server.discovery.PeerDiscovery;
import io.holdfast.server.gateway.Gateway;
import io.holdfast.server.housekeeping.LeaderProbe;
import io.holdfast.server.metrics.LimitMetrics;
import io.holdfast.server.raft.RaftNode;
import io.holdfast.server.raft.StateHashService;
import io.holdfast.statemachine.SnapshotAnswer;
import io.holdfast.statemachine.core.ApplyResult;
import io.holdfast.statemachine.store.StateDigest;
import java.io.IOException;
import java.util.OptionalLong;

/** Administration service of a node. */
public final class AdminService extends AdminGrpc.AdminImplBase {
    /** Maximum number of administration calls in flight, and of status calls. Calls that wait for the log count. */
    private static final int CALLS = 64;
    /**
     * Number of threads for administration calls. A call that transfers leadership or replaces a member uses its thread
     * for a long time.
     */
    private static final int CALL_THREADS = 16;

    private static final int STATUS_THREADS = 2;
    private static final int BACKUPS = 2;

    private final NodeConfig config;
    private final NodeInfo node;
    private final Gateway gateway;
    private final PeerDiscovery peers;
    private final NodeOperations operations;
    private final MemberChanges changes;
    /** Runs administration calls. They wait for disks and for other nodes, which network threads must not do. */
    private final LimitedCalls calls;
    /** Runs status calls, which read from the disk and must not wait for administration calls. */
    private final LimitedCalls statusCalls;

    /** Runs pre-votes, which need no credentials and must not displace other calls. */
    private final LimitedCalls preVotes;

    private final LimitedCalls staleReads;
    private final LimitedCalls backups;

    public AdminService(
            NodeConfig config,
            NodeInfo node,
            Gateway gateway,
            PeerDiscovery peers,
            MemberChanges changes,
            NodeOperations operations,
            LimitMetrics metrics) {
        this.config = config;
        this.node = node;
        this.gateway = gateway;
        this.peers = peers;
        this.operations = operations;
        this.changes = changes;
        String name = config.self().name();
        this.calls =
                new LimitedCalls("admin-" + name, CALL_THREADS, "administration calls", "admin-calls", CALLS, metrics);
        this.statusCalls =
                new LimitedCalls("status-" + name, STATUS_THREADS, "status calls", "status-calls", CALLS, metrics);
        this.preVotes = new LimitedCalls("pre-votes-" + name, CALL_THREADS, "pre-votes", "pre-votes", CALLS, metrics);
        this.backups = new LimitedCalls("backups-" + name, BACKUPS, "backups", "backups", BACKUPS, metrics);
        this.staleReads = new LimitedCalls(
                "stale-reads-" + name,
                Runtime.getRuntime().availableProcessors(),
                "stale reads",
                "limits.stale-reads",
                config.limits().counts().staleReads(),
                metrics);
    }

    private RaftNode raft() throws IOException {
        return operations.raft();
    }

    private RaftNode leader() throws IOException {
        return operations.leader();
    }

    @Override
    public void identify(IdentifyRequest request, StreamObserver<Identity> caller) {
        Identity identity;
        try {
            identity = node.identity();
        } catch (IllegalStateException e) { // Ratis has closed the log, and the port closes later
            caller.onError(Status.UNAVAILABLE.withDescription(e.getMessage()).asRuntimeException());
            return;
        }
        caller.onNext(identity);
        caller.onCompleted();
    }

    @Override
    public void preVote(PreVoteRequest request, StreamObserver<PreVoteResponse> caller) {
        preVotes.run(
                caller,
                () -> PreVoteResponse.newBuilder()
                        .setGranted(LeaderProbe.of(config, raft(), peers).grants(request))
                        .build());
    }

    @Override
    public void status(StatusRequest request, StreamObserver<NodeStatus> caller) {
        statusCalls.run(caller, operations::status);
    }

    @Override
    public void staleRead(StaleReadRequest request, StreamObserver<StaleReadAnswer> caller) {
        Login login = CallGuard.login();
        staleReads.run(caller, () -> {
            RaftNode now = raft();
            OptionalLong age = now.staleness().nanos(); // must be read first: the answer is not older then
            SnapshotAnswer answer = now.state().answerStale(request.getQuery(), login.caller());
            if (answer == null) {
                throw new IOException("this node is installing a snapshot; use another node");
            }
            StaleReadAnswer.Builder read = StaleReadAnswer.newBuilder()
                    .setAnswer(operations.audited(login, "StaleRead", answer.answer()))
                    .setAppliedIndex(answer.appliedIndex())
                    .setCluster(node.cluster());
            age.ifPresent(read::setAgeNanos);
            return read.build();
        });
    }

    @Override
    public void requestStateHash(StateHashRequest request, StreamObserver<StateHashTicket> caller) {
        calls.run(caller, () -> {
            leader().state().hashes().requireRoom();
            return StateHashTicket.newBuilder()
                    .setIndex(gateway.operators().markState().join())
                    .build();
        });
    }

    @Override
    public void getStateHash(StateHashTicket ticket, StreamObserver<StateHash> caller) {
        RaftNode now = node.raft().orElse(null);
        if (now == null) {
            calls.fail(caller, new IOException(node.notReady()));
            return;
        }
        long index = ticket.getIndex();
        StateHashService.Wait wait = now.state().hashes().at(index, now.info().getLastAppliedIndex());
        calls.await(caller, () -> wait.hash().thenApply(hash -> toMessage(index, hash)), answer -> wait.close());
    }

    private static StateHash toMessage(long index, StateHashService.Digests digests) {
        StateHash.Builder hash = StateHash.newBuilder()
                .setIndex(index)
                .setSha256(ByteString.fromHex(digests.exact().sha256()))
                .setRows(digests.exact().rows());
        StateDigest comparable = digests.comparable();
        if (comparable != null) {
            hash.setComparableSha256(ByteString.fromHex(comparable.sha256())).setComparableRows(comparable.rows());
        }
        return hash.build();
    }

    @Override
    public void takeSnapshot(TakeSnapshotRequest request, StreamObserver<SnapshotTaken> caller) {
        calls.run(caller, operations::takeSnapshot);
    }

    @Override
    public void transferLeadership(TransferLeadershipRequest request, StreamObserver<LeadershipTransferred> caller) {
        calls.run(caller, () -> operations.transferLeadership(request.getNode()));
    }

    @Override
    public void collectGarbage(CollectGarbageRequest request, StreamObserver<GarbageCollected> caller) {
        try {
            leader();
        } catch (IOException e) {
            calls.fail(caller, e);
            return;
        }
        calls.answer(caller, () -> gateway.operators().collectGarbage().thenApply(AdminService::collected));
    }

    private static GarbageCollected collected(ApplyResult.CollectionResult result) {
        if (result.failed()) {
            throw new IllegalStateException("the collection failed; the logs of the nodes have the cause."
                    + " No object in use was deleted; some unused objects remain");
        }
        return GarbageCollected.newBuilder()
                .setObjects(result.objects())
                .setReclaimed(result.reclaimed())
                .build();
    }

    @Override
    public void replaceMember(ReplaceMemberRequest request, StreamObserver<MemberReplaced> caller) {
        calls.run(
                caller,
                () -> changes.exclusively(() -> changes.replace(leader(), request.getNode(), request.getAddress())));
    }

    @Override
    public void addMember(AddMemberRequest request, StreamObserver<MemberChanged> caller) {
        calls.run(
                caller,
                () -> changes.exclusively(
                        () -> changes.add(leader(), request.getNode(), Endpoint.parse(request.getAddress()))));
    }

    @Override
    public void removeMember(RemoveMemberRequest request, StreamObserver<MemberChanged> caller) {
        calls.run(caller, () -> changes.exclusively(() -> changes.remove(leader(), request.getNode())));
    }

    @Override
    public void backup(BackupRequest request, StreamObserver<BackupChunk> caller) {
        BackupStream stream = new BackupStream(caller);
        backups.run(caller, () -> stream.send(raft(), node.identity(), request.getMinIndex()));
    }

    @Override
    public void listSessions(ListSessionsRequest request, StreamObserver<SessionPage> caller) {
        staleReads.run(caller, () -> operations.listSessions(request.getAfter()));
    }

    @Override
    public void endSession(EndSessionRequest request, StreamObserver<EndSessionResponse> caller) {
        calls.run(caller, () -> operations.endSession(request.getSession()));
    }

    @Override
    public void changeAccess(AccessChange change, StreamObserver<AccessChanged> caller) {
        long user = CallGuard.login().user();
        calls.run(caller, () -> operations.changeAccess(user, change));
    }

    @Override
    public void changeQuota(QuotaChange change, StreamObserver<QuotaChanged> caller) {
        long user = CallGuard.login().user();
        calls.run(caller, () -> new UsageAdministration(leader(), gateway).change(user, change));
    }

    @Override
    public void getUsage(GetUsageRequest request, StreamObserver<UsageReport> caller) {
        Login login = CallGuard.login();
        Status denied = request.hasPrefix() ? operations.usageDenial(login, request.getPrefix()) : null;
        if (denied != null) {
            caller.onError(denied.asRuntimeException());
        } else {
            staleReads.run(caller, () -> operations.usage(login.user(), request));
        }
    }

    @Override
    public void getAccess(GetAccessRequest request, StreamObserver<AccessRules> caller) {
        calls.run(caller, operations::access);
    }
}
