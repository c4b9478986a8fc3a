// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.gate;

import static io.holdfast.patches.SourcePatch.inServer;
import static io.holdfast.patches.SourcePatch.inStateMachine;

import io.holdfast.patches.SourcePatch;
import java.util.List;
import java.util.stream.Stream;

/** Bugs in reads, sessions, the log and snapshots. */
final class ReplicationGates implements Gates {

    /** Makes the leader answer queries from its own state, without the confirmation of a majority. */
    private static final List<SourcePatch> LOCAL_READS = List.of(
            inServer(
                    "gateway/stream/RequestRouter.java",
                    "batcher.add(new StreamRequest.QueryRequest(query, stream, bytes, share, isSlow));",
                    """
                    var state = io.holdfast.server.gateway.log.Leadership.state;
                    stream.add(query.getId(), state.answerStale(query, stream.identity.caller()).answer());
                    stream.flush();
                    share.release();
                    """),
            inServer(
                    "gateway/log/Leadership.java",
                    "private long endedTerm;",
                    "private long endedTerm; public static Kernel state;"),
            inServer("gateway/log/Leadership.java", "sessionLimit.clear();", "sessionLimit.clear(); state = kernel;"));

    /** Makes a deposed leader keep its streams for 8 s, as if its lease still ran. */
    private static final List<SourcePatch> LONG_LEASE = List.of(
            inServer("gateway/log/Leadership.java", "endStreams.run();", """
            java.util.concurrent.CompletableFuture.delayedExecutor(8, java.util.concurrent.TimeUnit.SECONDS)
                    .execute(endStreams);
            """),
            inServer(
                    "gateway/stream/SessionCall.java",
                    "stream.notLeader(context.directory.hint());",
                    "frame.getRequests().getRequestsList().forEach(stream.window::add); stream.window.pump();"));

    private static final List<RedGate> ALL = List.of(
            new RedGate("read-without-quorum", "fresh-read", "pinned-read", "pause-leader", LOCAL_READS),
            new RedGate(
                    "read-from-expired-lease",
                    "fresh-read",
                    "pinned-read",
                    "isolate-leader",
                    Stream.concat(LOCAL_READS.stream(), LONG_LEASE.stream()).toList()),
            new RedGate(
                    "age-ignores-backlog",
                    "stale-age",
                    "stale-read",
                    "hung-follower-disk",
                    inServer("raft/StalenessTracker.java", "if (report.committed() <= applied) {", "if (true) {")),
            new RedGate(
                    "duplicate-applied",
                    "exactly-once",
                    "counter",
                    "reset-clients",
                    inServer("gateway/stream/SessionHandshake.java", ".setLastSequence(row.getLastSequence())", ""),
                    inStateMachine("core/Replies.java", "if (sequence <= row.getLastSequence()) {", """
                    if (sequence <= row.getLastSequence()) {
                        if (command.hasValue()) context.kinds().describe(command).machine().apply(context);
                    """)),
            new RedGate(
                    "completion-dropped",
                    "liveness",
                    "counter",
                    "",
                    inServer(
                            "gateway/stream/ResultDelivery.java",
                            "streams.of(completion.session());",
                            "completion.sequence() == 100 ? null : streams.of(completion.session());")),
            new RedGate(
                    "sessions-lost-at-failover",
                    "session",
                    "counter",
                    "transfer-leadership",
                    inServer(
                            "gateway/log/Leadership.java",
                            "row.row(), now)",
                            "row.row().toBuilder().setTtl(0).build(), now)")),
            new RedGate(
                    "log-not-synced",
                    "exactly-once",
                    "counter",
                    "power-loss-all",
                    inServer(
                            "raft/RaftSettings.java",
                            "setUnsafeFlushEnabled(properties, false)",
                            "setUnsafeFlushEnabled(properties, true)"),
                    // Clients would otherwise hang, because the cluster has lost their last commands.
                    inStateMachine("core/Replies.java", "if (sequence > row.getLastSequence() + 1) {", "if (false) {"),
                    // With its mark, a node would detect the loss itself, and refuse to start.
                    inServer(
                            "raft/LogMark.java",
                            "state::getLastAppliedTermIndex",
                            "() -> org.apache.ratis.server.protocol.TermIndex.INITIAL_VALUE")),
            new RedGate(
                    "emptied-log-accepted",
                    "error",
                    "counter",
                    "emptied-folder",
                    inServer("raft/LogCheck.java", "if (mark.getIndex() >= 0) {", "if (false) {")),
            new RedGate(
                    "torn-log-refused",
                    "liveness",
                    "counter",
                    "power-loss-all",
                    inServer("raft/LogCheck.java", "scan.damage() != Damage.CORRUPT", "scan.damage() == Damage.NONE")),
            new RedGate(
                    "received-snapshot-not-synced",
                    "liveness",
                    "counter",
                    "power-loss-installing",
                    inServer(
                            "raft/SnapshotInstallRecovery.java",
                            "FileTrees.sync(attempt.resolve(SnapshotFolder.name(SnapshotFolder.checkLatestIn(attempt))));",
                            "")),
            new RedGate(
                    "replica-diverges",
                    "replica",
                    "lock",
                    "kill-client",
                    inStateMachine(
                            "lock/LockOwnership.java", ".setSince(context.now())", ".setSince(System.nanoTime())")),
            new RedGate(
                    "snapshot-misses-table",
                    "replica",
                    "counter",
                    "snapshot",
                    inStateMachine("store/RocksStore.java", "checkpoint.createCheckpoint(folder.toString());", """
                    checkpoint.createCheckpoint(folder.toString());
                    try (RocksDB copy = RocksDB.open(folder.toString())) {
                        byte table = io.holdfast.statemachine.value.ValueMachine.VALUES.prefix();
                        copy.deleteRange(new byte[] {table}, new byte[] {(byte) (table + 1)});
                        copy.flush(new org.rocksdb.FlushOptions());
                    }
                    """)),
            new RedGate(
                    "handle-leaked",
                    "liveness",
                    "handle",
                    "",
                    inStateMachine(
                            "core/SessionTeardown.java", "() -> context.references().release(object));", "() -> {});")),
            new RedGate(
                    "nested-object-reclaimed",
                    "error",
                    "handle",
                    "",
                    inStateMachine(
                            "core/SessionTeardown.java",
                            "() -> context.references().release(object));",
                            "() -> { context.references().release(object); "
                                    + "context.references().release(object); });")));

    @Override
    public List<RedGate> gates() {
        return ALL;
    }
}
