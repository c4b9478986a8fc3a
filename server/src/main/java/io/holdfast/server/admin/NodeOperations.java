// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.admin;

import io.grpc.Status;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.UnknownFields;
import io.holdfast.protocol.v1.AccessChange;
import io.holdfast.protocol.v1.AccessChanged;
import io.holdfast.protocol.v1.AccessRules;
import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.EndSessionResponse;
import io.holdfast.protocol.v1.GetUsageRequest;
import io.holdfast.protocol.v1.Guard;
import io.holdfast.protocol.v1.LeadershipTransferred;
import io.holdfast.protocol.v1.NodeStatus;
import io.holdfast.protocol.v1.NotLeader;
import io.holdfast.protocol.v1.Outcome;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Right;
import io.holdfast.protocol.v1.SessionPage;
import io.holdfast.protocol.v1.SnapshotTaken;
import io.holdfast.protocol.v1.Token;
import io.holdfast.protocol.v1.UsageReport;
import io.holdfast.server.access.Credentials;
import io.holdfast.server.access.Login;
import io.holdfast.server.audit.AuditEvent;
import io.holdfast.server.config.NodeConfig;
import io.holdfast.server.gateway.Gateway;
import io.holdfast.server.housekeeping.DiskGuard;
import io.holdfast.server.housekeeping.MemberDisks;
import io.holdfast.server.raft.RaftNode;
import io.holdfast.statemachine.access.Policy;
import io.holdfast.statemachine.log.UserRequest;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Operations that the Admin service and the console share. They block, and do not check rights unless they take a user.
 * Each throws an {@link IOException} with the reason if it fails. Safe for any thread.
 */
public final class NodeOperations {
    private final NodeInfo node;
    private final Gateway gateway;
    private final MemberChanges changes;
    private final StatusReport status;
    private final NodeSecurity security;

    /** Creates the operations of a node. */
    public NodeOperations(
            NodeConfig config,
            NodeInfo node,
            Gateway gateway,
            MemberChanges changes,
            DiskGuard disk,
            MemberDisks memberDisks,
            NodeSecurity security) {
        this.node = node;
        this.gateway = gateway;
        this.changes = changes;
        this.status = new StatusReport(config, node, gateway, disk, memberDisks);
        this.security = security;
    }

    /** Returns the member of the Raft group. */
    public RaftNode raft() throws IOException {
        return node.raft()
                .orElseThrow(() -> new IOException("this node has not joined the cluster yet: " + node.notReady()));
    }

    /** Returns the member of the Raft group, if it leads. */
    public RaftNode leader() throws IOException {
        RaftNode now = raft();
        if (gateway.leaderTerm() == null) {
            NotLeader hint = node.hint();
            throw new IOException(
                    hint.getLeader().isEmpty()
                            ? "this node does not lead, and knows no leader; try again later"
                            : "this node does not lead; use " + hint.getLeader() + " at " + hint.getLeaderAddress());
        }
        return now;
    }

    /** Returns the status of this node. */
    public NodeStatus status() {
        return status.create().toBuilder()
                .addAllCertificates(security.tls().status())
                .setAuthenticationEnabled(security.policy().get().isEnabled())
                .build();
    }

    /** Returns an upper bound on the staleness of the state; empty if this node has not caught up yet. */
    public OptionalLong stalenessNanos() {
        return node.raft().map(raft -> raft.staleness().nanos()).orElse(OptionalLong.empty());
    }

    /** Takes a snapshot on this node. */
    public SnapshotTaken takeSnapshot() throws IOException {
        return SnapshotTaken.newBuilder()
                .setIndex(raft().snapshots().take().join())
                .setPauseNanos(raft().snapshots().pauseNanos())
                .build();
    }

    /** Transfers leadership to a member, or to any other member if the name is empty. */
    public LeadershipTransferred transferLeadership(String to) throws IOException {
        return LeadershipTransferred.newBuilder()
                .setLeader(changes.transfer(leader(), to))
                .build();
    }

    /** Returns a page of the sessions with greater ids. */
    public SessionPage listSessions(long after) throws IOException {
        return new SessionAdministration(raft(), gateway).list(after);
    }

    /** Ends a session, and waits until it has released everything. */
    public EndSessionResponse endSession(long session) throws IOException {
        return new SessionAdministration(leader(), gateway).end(session);
    }

    /** Releases a lock by force, if the grant is its current one and the user has the right. */
    public Outcome forceRelease(long user, Guard grant) throws IOException {
        leader();
        return gateway.operators()
                .request(UserRequest.newBuilder().setUser(user).setForceRelease(grant))
                .join();
    }

    /** Runs a command with the rights of a caller. Returns empty if its outcome is not known. */
    public Optional<Outcome> run(Credentials caller, Command command) throws IOException {
        leader();
        return gateway.service().runAlone(caller, command);
    }

    AccessChanged changeAccess(long user, AccessChange change) throws IOException {
        leader();
        if (UnknownFields.areIn(change)) { // all nodes would stop at its entry
            throw new IOException("this release does not support a field of the change");
        }
        if (change.getSerializedSize() > Limits.ACCESS_BYTES) {
            throw new IOException("the change has more than " + Limits.ACCESS_BYTES + " bytes; send several");
        }
        AccessChanged.Builder result = AccessChanged.newBuilder();
        AccessChange logged = security.authenticator().withoutSecrets(change, result);
        Outcome outcome = gateway.operators()
                .request(UserRequest.newBuilder().setUser(user).setAccess(logged))
                .join();
        if (outcome.hasRefused()) {
            throw new IOException(outcome.getRefused().getDetail());
        }
        return result.setRevision(outcome.getDone().getRevision()).build();
    }

    /** Returns why a user may not see the usage of a prefix, and records that in the audit log; null if it may. */
    @Nullable
    Status usageDenial(Login login, String prefix) {
        Policy policy = security.policy().get();
        if (policy.covers(login.user(), prefix)) {
            return null;
        }
        String detail = policy.denial(login.user(), Right.RIGHT_READ, "all names with that prefix")
                .getDetail();
        security.audit().record(login.name(), login.address(), "GetUsage", AuditEvent.Outcome.REFUSED, detail);
        return Status.PERMISSION_DENIED.withDescription(detail);
    }

    /** Returns the overview that a user may see, or the usage of a prefix whose right the caller has checked. */
    public UsageReport usage(long user, GetUsageRequest request) throws IOException {
        return new UsageAdministration(raft(), gateway).report(security.policy().get(), user, request);
    }

    /** Returns the users, roles and tokens, without secrets. */
    public AccessRules access() {
        AccessRules.Builder rules = security.policy().get().rules().toBuilder();
        rules.getUsersBuilderList()
                .forEach(user -> user.setPasswordHash(user.getPasswordHash().isEmpty() ? "" : "set"));
        rules.getTokensBuilderList().forEach(Token.Builder::clearDigest);
        return rules.build();
    }

    /** Records an answer in the audit log, if it is a refusal for the lack of a right. */
    public Answer audited(Login login, String action, Answer answer) {
        if (answer.getRefused().getCode() == RefusalCode.PERMISSION_DENIED) {
            security.audit()
                    .record(
                            login.name(),
                            login.address(),
                            action,
                            AuditEvent.Outcome.REFUSED,
                            answer.getRefused().getDetail());
        }
        return answer;
    }
}
