// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that no message makes the state of a follower appear newer than it is. */
class StaleFollowerTest {
    private static final long TERM = 1;
    private static final TermIndex APPLIED = TermIndex.valueOf(TERM, 9);
    private static final TermIndex COMMITTED = TermIndex.valueOf(TERM, 100);

    @TempDir
    private Path folder;

    /** The leader commits entries after {@code replacedAt}, so the follower must be at least that old. */
    private static void requireOlderThan(long replacedAt, ScriptedLeader leader) {
        long trueAge = System.nanoTime() - replacedAt;
        assertThat(leader.follower.staleness().nanos().orElseThrow()).isGreaterThanOrEqualTo(trueAge);
    }

    @Test
    void reportOfALeader_countsOnlyUntilAMajorityLastConfirmedIt() throws IOException {
        try (ScriptedLeader leader = new ScriptedLeader(folder.resolve("data"))) {
            long confirmedAt = System.nanoTime();
            leader.commit(TermIndex.INITIAL_VALUE, TERM, APPLIED.getIndex());
            AppendEntriesRequestProto.Builder request = leader.heartbeat(TERM, APPLIED.getIndex());
            request.getServerRequestBuilder().setTimeoutMs(-1);
            leader.send(request);
            assertThat(leader.follower.staleness().nanos()).isEmpty();

            request = leader.heartbeat(TERM, APPLIED.getIndex());
            request.getServerRequestBuilder().setTimeoutMs(System.nanoTime() - confirmedAt);
            leader.send(request);
            requireOlderThan(confirmedAt, leader);
        }
    }

    @Test
    void age_isAnUpperBound_untilTheFollowerHasCaughtUp() throws IOException {
        try (ScriptedLeader leader = new ScriptedLeader(folder.resolve("data"))) {
            leader.commit(TermIndex.INITIAL_VALUE, TERM, APPLIED.getIndex());
            assertThat(leader.follower.staleness().nanos())
                    .as("the first request of a connection may have any age")
                    .isEmpty();
            leader.send(leader.heartbeat(TERM, APPLIED.getIndex()));
            AppendEntriesRequestProto.Builder late = leader.heartbeat(TERM, APPLIED.getIndex());
            long replacedAt = System.nanoTime();
            List<InstallSnapshotRequestProto> chunks = leader.snapshot(COMMITTED, folder);

            leader.send(late);
            requireOlderThan(replacedAt, leader);

            leader.send(leader.heartbeat(TERM, COMMITTED.getIndex()).setPreviousLog(COMMITTED.toProto()));
            requireOlderThan(replacedAt, leader);
            assertThat(leader.follower.staleness().leadersCommit()).isEqualTo(COMMITTED.getIndex());

            leader.send(chunks.subList(0, chunks.size() - 1));
            requireOlderThan(replacedAt, leader);

            leader.send(chunks.subList(chunks.size() - 1, chunks.size()));
            leader.awaitApplied(COMMITTED.getIndex());
            leader.send(leader.heartbeat(TERM, COMMITTED.getIndex()));
            assertThat(leader.follower.staleness().nanos().orElseThrow()).isLessThan(System.nanoTime() - replacedAt);
        }
    }
}
