// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.server.transport.RecordingMachine.Call;
import io.holdfast.server.transport.ScriptedGroup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.SnapshotManagementRequest;
import org.apache.ratis.protocol.exceptions.TimeoutIOException;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.MD5FileUtil;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Tests the assumptions about taking and installing snapshots. */
class RatisSnapshotsTest extends RatisTests {
    private static final TermIndex AT = TermIndex.valueOf(1, 5);
    private static final String NAME = SnapshotFolder.name(AT);

    /** Sends one of the two chunks of a snapshot. Each has an empty file, which is named after its number. */
    private InstallSnapshotResult send(String attempt, int chunk) throws IOException {
        group.machine.during.putIfAbsent("reinitialize", () -> group.machine.snapshot = snapshot(1, AT.getIndex()));
        InstallSnapshotRequestProto.Builder request = InstallSnapshotRequestProto.newBuilder()
                .setServerRequest(group.from(group.n2))
                .setLeaderTerm(1);
        request.getSnapshotChunkBuilder()
                .setRequestId(attempt)
                .setRequestIndex(chunk)
                .setTermIndex(AT.toProto())
                .setDone(chunk == 1)
                .addFileChunksBuilder()
                .setFilename("sm/" + NAME + "/" + chunk)
                .setFileDigest(ByteString.copyFrom(MD5FileUtil.newMD5().digest()))
                .setDone(true);
        return group.server.installSnapshot(request.build()).getResult();
    }

    private Path attempt(String id) {
        return folder(group).path().resolve("tmp/snapshot-" + id);
    }

    private Path oldSnapshot() throws IOException {
        return Files.createDirectories(folder(group).snapshots().resolve("old"));
    }

    private CompletableFuture<RaftClientReply> requestSnapshot(long timeoutMillis) {
        return group.server.snapshotManagementAsync(SnapshotManagementRequest.newCreate(
                group.client, ScriptedGroup.SELF, group.id, group.nextCall(), timeoutMillis, 1));
    }

    @Test
    void eachAttempt_leavesAFolder_withItsId_andADigestForEachFile() throws IOException {
        group.machine.during.put("pause", () -> {
            throw new IllegalStateException("scripted failure");
        });
        group.start();
        send("a", 0);
        assertThatThrownBy(() -> send("a", 1)).hasMessageContaining("scripted failure");
        send("b", 0);

        assertThat(names(attempt("a").resolve(NAME))).containsExactly("0", "0.md5", "1", "1.md5");
        assertThat(names(attempt("b").getParent())).containsExactly("snapshot-a", "snapshot-b");
    }

    @Test
    void pause_comesAfterTheLastChunk_underTheLock_andBeforeAnythingIsReplaced() throws IOException {
        group.start().commit(1, 2);
        Path old = oldSnapshot();
        group.machine.during.put("pause", () -> {
            assertThat(attempt("a").resolve(NAME + "/1")).exists();
            assertThat(old).exists();
            assertThat(group.log().getStartIndex()).isZero();
        });

        send("a", 0);
        assertThat(group.machine.calls("pause")).isEmpty();
        assertThat(send("a", 1)).isEqualTo(InstallSnapshotResult.SUCCESS);

        assertThat(group.machine.await("pause").holdsServerLock()).isTrue();
        assertThat(group.machine.await("reinitialize").thread())
                .isSameAs(group.machine.await("applyTransaction").thread());
    }

    /** Only Linux reports each change of a folder. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void installation_movesTheOldFolderAside_thenTheNewOneIn_andThenDeletesTheOldOne() throws Exception {
        group.start();
        oldSnapshot();
        send("a", 0);
        List<String> changes = new ArrayList<>();
        try (WatchService watch = group.data.getFileSystem().newWatchService()) {
            folder(group)
                    .path()
                    .register(watch, StandardWatchEventKinds.ENTRY_CREATE, StandardWatchEventKinds.ENTRY_DELETE);
            send("a", 1);
            Files.createFile(folder(group).path().resolve("end"));
            while (!changes.contains("ENTRY_CREATE end")) {
                WatchKey key = watch.take();
                key.pollEvents().forEach(event -> changes.add(event.kind() + " " + event.context()));
                key.reset();
            }
        }

        assertThat(String.join(", ", changes))
                .matches("ENTRY_DELETE sm, ENTRY_CREATE (sm\\.tmp\\S+), ENTRY_CREATE sm, ENTRY_DELETE \\1"
                        + ", ENTRY_CREATE end");
        assertThat(names(folder(group).snapshots())).containsExactly(NAME);
    }

    @Test
    void snapshotWithinTheLog_resetsThePositionOfTheWrites_unlessItIsCommitted() throws IOException {
        group.start().send(group.entries(null, 1, 10));

        send("a", 0);
        send("a", 1);

        assertThat(group.log().getFlushIndex()).isEqualTo(AT.getIndex());
        assertThat(group.log().getNextIndex()).isEqualTo(10);

        group = create();
        group.start().commit(1, 10);
        assertThat(send("a", 0)).isEqualTo(InstallSnapshotResult.ALREADY_INSTALLED);
    }

    @Test
    void snapshotWithoutAnIndex_isASuccess_andPurgesNothing() throws Exception {
        group.start().commit(1, 3);
        group.commit(2, 3);

        assertThat(requestSnapshot(PATIENCE.toMillis()).get().isSuccess()).isTrue();
        group.commit(2, 1); // the thread has finished the snapshot

        Call taken = group.machine.await("takeSnapshot");
        assertThat(taken.thread())
                .isSameAs(group.machine.await("applyTransaction").thread());
        assertThat(group.log().getStartIndex()).isZero();
    }

    @Test
    void timerOfACompletedRequest_failsALaterOne() throws Exception {
        group.start().commit(1, 3);
        for (long millis : List.of(30_000, 3_000, 300)) { // at least one ends after all of these requests
            requestSnapshot(millis).handle((reply, failure) -> "").get();
        }
        CompletableFuture<Void> taking = new CompletableFuture<>();
        group.machine.during.put("takeSnapshot", taking::join);

        try {
            assertThatThrownBy(requestSnapshot(Duration.ofDays(1).toMillis())::get)
                    .hasCauseInstanceOf(TimeoutIOException.class);
        } finally {
            taking.complete(null);
        }
    }
}
