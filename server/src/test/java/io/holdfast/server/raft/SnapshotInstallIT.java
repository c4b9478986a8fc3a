// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.server.fixture.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests a follower that loses power while it installs a snapshot. */
class SnapshotInstallIT {
    private static final TermIndex OLD = TermIndex.valueOf(2, 19);
    private static final TermIndex NEW = TermIndex.valueOf(2, 100);
    private static final String RECEIVED = "tmp/snapshot-1";

    @TempDir
    private static Path folder;

    private static List<String> synced;

    /** Steps of an installation by Ratis, in their order. */
    enum Step {
        RECEIVED_IN_PART,
        RECEIVED,
        OLD_MOVED_ASIDE,
        NEW_MOVED_IN,
        OLD_DELETED_IN_PART,
        SEGMENT_CLOSED,
        LOG_PURGED_IN_PART,
        /** The next segment is durable, but the end of the purge is not. */
        LOG_CONTINUED
    }

    /** Installs a snapshot. Keeps the folder before the last chunk and after further entries, and records the syncs. */
    @BeforeAll
    static void install() throws IOException {
        try (ScriptedLeader leader = new ScriptedLeader(folder.resolve("after"));
                Recording recording = new Recording()) {
            leader.commit(TermIndex.INITIAL_VALUE, 1, 9);
            leader.commit(TermIndex.valueOf(1, 9), 2, OLD.getIndex());
            leader.follower.snapshots().take().join();
            List<InstallSnapshotRequestProto> chunks = leader.snapshot(NEW, folder);
            recording.enable("jdk.FileForce").withoutThreshold();
            recording.start();
            leader.send(chunks.subList(0, chunks.size() - 1));
            Folders.copy(folder.resolve("after/raft"), folder.resolve("before/raft"));
            leader.send(chunks.subList(chunks.size() - 1, chunks.size()));
            leader.awaitApplied(NEW.getIndex());
            leader.commit(NEW, 2, 105);
            recording.dump(folder.resolve("syncs.jfr"));
        }
        synced = RecordingFile.readAllEvents(folder.resolve("syncs.jfr")).stream()
                .filter(event -> event.hasField("path"))
                .map(event -> String.valueOf(event.getString("path")))
                .toList();
    }

    private static Path group(String data) {
        return GroupFolder.of(ScriptedLeader.GROUP, folder.resolve(data)).path();
    }

    /** A file has the path of the attempt only until Ratis replaces the old snapshots. */
    @Test
    void receivedFilesAndTheirNames_areSynced_beforeAnythingIsReplaced() throws IOException {
        Path received = group("after").resolve(RECEIVED).resolve(SnapshotFolder.name(NEW));
        List<Path> required = new ArrayList<>(List.of(received, received.getParent()));
        Folders.files(folder.resolve(SnapshotFolder.name(NEW))).forEach(file -> required.add(received.resolve(file)));

        assertThat(synced).containsAll(required.stream().map(Path::toString).toList());
    }

    @ParameterizedTest
    @EnumSource(Step.class)
    void follower_thatLosesPowerAfterAStep_hasOneOfBothStates_andContinues(Step last) throws IOException {
        Folders.copy(folder.resolve("before"), folder.resolve(last.name()));
        for (Step step : EnumSet.range(Step.RECEIVED_IN_PART, last)) {
            take(step, group(last.name()));
        }

        try (ScriptedLeader leader = new ScriptedLeader(folder.resolve(last.name()))) {
            boolean isInstalled = last.compareTo(Step.NEW_MOVED_IN) >= 0;
            assertThat(leader.follower.state().kernel().appliedIndex()).isEqualTo((isInstalled ? NEW : OLD).getIndex());
            leader.commit(isInstalled ? NEW : OLD, 2, 110);
            assertThat(leader.follower.state().kernel().appliedIndex()).isEqualTo(110);
        }
    }

    private static void take(Step step, Path group) throws IOException {
        String name = SnapshotFolder.name(NEW);
        Path aside = group.resolve("sm.tmp1");
        Path log = group.resolve("current");
        switch (step) {
            case RECEIVED_IN_PART -> assertThat(group.resolve(RECEIVED)).isDirectory();
            case RECEIVED -> Folders.copy(folder.resolve(name), group.resolve(RECEIVED + "/" + name));
            case OLD_MOVED_ASIDE -> Files.move(group.resolve("sm"), aside);
            case NEW_MOVED_IN -> Files.move(group.resolve(RECEIVED), group.resolve("sm"));
            case OLD_DELETED_IN_PART -> Files.delete(aside.resolve(SnapshotFolder.name(OLD) + "/CURRENT"));
            case SEGMENT_CLOSED -> Files.move(log.resolve("log_inprogress_10"), log.resolve("log_10-19"));
            case LOG_PURGED_IN_PART -> Files.delete(log.resolve("log_0-9"));
            case LOG_CONTINUED ->
                Files.copy(group("after").resolve("current/log_inprogress_101"), log.resolve("log_inprogress_101"));
        }
    }

    @Test
    void damagedSnapshotOfTheLeader_replacesNothing(@TempDir Path own) throws IOException {
        try (ScriptedLeader leader = new ScriptedLeader(own.resolve("data"))) {
            leader.commit(TermIndex.INITIAL_VALUE, 2, OLD.getIndex());
            Path snapshot = own.resolve(SnapshotFolder.name(NEW));
            Folders.copy(folder.resolve(snapshot.getFileName()), snapshot);
            Files.delete(snapshot.resolve("CURRENT"));

            assertThatThrownBy(() -> leader.send(leader.snapshot(NEW, own)))
                    .hasMessageContaining("the received snapshot is not installed");

            leader.commit(OLD, 2, 30);
        }
    }
}
