// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.fault;

import io.holdfast.chaos.testbed.Testbed;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Corruption of synced data. */
final class EditedLogFault implements Fault {

    @Override
    public String description() {
        return "Flips a bit of an acknowledged entry in the log of a stopped node. The node must refuse to start.";
    }

    @Override
    public Evidence inject(Testbed bed) throws IOException {
        String node = bed.victim();
        Path segment = openSegment(bed.nodes().data(node));
        bed.linger(2_000, 2_000); // the node marks its applied entries as durable with a delay
        bed.nodes().kill(List.of(node));
        if (!Files.exists(segment)) {
            return new Evidence(false, node + " has closed the segment meanwhile");
        }
        int position = bed.random().nextInt(10, 20); // in the first entry
        flip(segment, position);
        Evidence refusal = EmptiedFolderFault.requireRefusal(bed, node);
        flip(segment, position);
        return refusal;
    }

    private static Path openSegment(Path data) throws IOException {
        try (Stream<Path> groups = Files.list(data.resolve("raft"));
                Stream<Path> files = Files.list(groups.findFirst().orElseThrow().resolve("current"))) {
            return files.filter(file -> file.getFileName().toString().startsWith("log_inprogress_"))
                    .findFirst()
                    .orElse(data.resolve("none"));
        }
    }

    private static void flip(Path file, int position) throws IOException {
        try (RandomAccessFile content = new RandomAccessFile(file.toFile(), "rw")) {
            content.seek(position);
            int before = content.read();
            content.seek(position);
            content.write(before ^ 1);
        }
    }
}
