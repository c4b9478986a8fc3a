// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.server.fixture.LogUsage;
import io.holdfast.server.fixture.RecordedRelease;
import io.holdfast.server.fixture.RecordedStep;
import io.holdfast.server.fixture.StoredSchema;
import io.holdfast.statemachine.Kernel;
import io.holdfast.statemachine.log.LogEntry;
import io.holdfast.statemachine.store.MemoryStore;
import io.holdfast.statemachine.store.StateDigest;
import io.holdfast.statemachine.store.Store;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Records the latest cluster version from a generated log. Only {@code src/test/releases/record} runs it. */
final class Recorder {
    /** Snapshots before the one after the last entry. */
    private static final int EARLIER_SNAPSHOTS = 3;

    @TempDir
    private Path folder;

    @Test
    @EnabledIfSystemProperty(named = "recording.log", matches = ".+")
    void write(@TempDir Path previousFolder) throws Exception {
        int version = ClusterVersions.LATEST;
        assertThat(RecordedRelease.all())
                .as("Never replace the recording of a released version. Delete that of an unreleased version first.")
                .doesNotContain(RecordedRelease.name(version));
        List<LogEntry> entries = read(Path.of(System.getProperty("recording.log")));
        assertThat(LogUsage.unusedBy(entries))
                .as("The log must use these. Pass another seed, or add them to a generator or to RareOperations.")
                .isEmpty();

        String sha256 = run(entries);

        RecordedRelease previous = RecordedRelease.unpack(RecordedRelease.name(version - 1), previousFolder);
        write("rise.txt", RecordedStep.rise(previous.snapshot(previous.middle()), version));
        Files.write(folder.resolve("schema.txt"), StoredSchema.names());
        Files.write(
                folder.resolve("expected.properties"),
                List.of(
                        "commit=" + System.getProperty("recording.commit"),
                        "version=" + version,
                        "index=" + entries.size(),
                        "sha256=" + sha256));
        RecordedRelease.pack(folder, RecordedRelease.name(version));
    }

    private static List<LogEntry> read(Path log) throws IOException {
        List<LogEntry> entries = new ArrayList<>();
        InputStream in = new ByteArrayInputStream(Files.readAllBytes(log));
        while (in.available() > 0) {
            entries.add(LogEntry.parseDelimitedFrom(in));
        }
        return entries;
    }

    /** Lets a node write its files, and returns the last hash. Earlier snapshots are in the middle of cut work. */
    private String run(List<LogEntry> entries) throws Exception {
        List<RecordedStep> steps = new ArrayList<>();
        Store store = new MemoryStore();
        try (Kernel kernel = new Kernel(store);
                RecordingNode node = new RecordingNode(folder)) {
            int taken = 0;
            for (LogEntry entry : entries) {
                node.append(entry);
                steps.add(RecordedStep.apply(entry, kernel, store));
                boolean isDue = steps.size() > (taken + 1) * entries.size() / (EARLIER_SNAPSHOTS + 1);
                if (isDue && kernel.earliestTimer() <= kernel.logTime()) {
                    node.snapshot();
                    taken++;
                }
            }
            node.backup();
            node.snapshot();
        }
        write("steps.txt", steps);
        return StateDigest.of(store).sha256();
    }

    private void write(String file, List<RecordedStep> steps) throws IOException {
        Files.write(folder.resolve(file), steps.stream().map(RecordedStep::line).toList());
    }
}
