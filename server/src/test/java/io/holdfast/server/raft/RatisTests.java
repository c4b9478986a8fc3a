// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import io.holdfast.server.fixture.Configs;
import io.holdfast.server.fixture.Folders;
import io.holdfast.server.transport.ScriptedGroup;
import io.holdfast.server.transport.ScriptedGroups;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.impl.FileListSnapshotInfo;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Base of the tests of {@code docs/design/ratis.md}. They run a real server of Ratis with the settings of a node. */
@Tag("slow")
@Timeout(120)
abstract class RatisTests {
    static final Duration PATIENCE = ScriptedGroup.PATIENCE;

    @RegisterExtension
    private static final ScriptedGroups GROUPS = new ScriptedGroups();

    /** The group of the test, which has not started. */
    ScriptedGroup group;

    @BeforeEach
    void createGroup() throws IOException {
        group = create();
    }

    static ScriptedGroup create() throws IOException {
        Path unused = Path.of("unused");
        return GROUPS.create(RaftSettings.of(Configs.of("ratis", unused, 1).node("n1"), unused));
    }

    static GroupFolder folder(ScriptedGroup of) {
        return GroupFolder.of(of.id, of.data);
    }

    /** Returns a group that has not started, with the files that a kill of this one would leave. */
    ScriptedGroup afterKill() throws IOException {
        ScriptedGroup next = create();
        Folders.copy(folder(group).path(), folder(next).path());
        return next;
    }

    static List<String> names(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }

    static SnapshotInfo snapshot(long term, long index) {
        return new FileListSnapshotInfo(List.of(), TermIndex.valueOf(term, index));
    }

    /** Makes the next sync of the log wait until the test completes the returned future. */
    CompletableFuture<Void> holdSync() {
        group.machine.calls.clear();
        group.machine.sync = new CompletableFuture<>();
        return group.machine.sync;
    }

    /** Sends n1 a request of n3 for a vote. */
    RequestVoteReplyProto requestVote(long term, boolean isPreVote) throws IOException {
        return group.server.requestVote(RequestVoteRequestProto.newBuilder()
                .setServerRequest(group.from(group.n3))
                .setCandidateTerm(term)
                .setCandidateLastEntry(TermIndex.valueOf(term, 1_000).toProto())
                .setPreVote(isPreVote)
                .build());
    }
}
