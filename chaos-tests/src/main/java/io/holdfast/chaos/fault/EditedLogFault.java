// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.fault;

import com.google.protobuf.CodedInputStream;
import io.holdfast.chaos.checker.LivenessChecker;
import io.holdfast.chaos.cluster.Await;
import io.holdfast.chaos.history.RunKeys;
import io.holdfast.chaos.testbed.Testbed;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Corruption at any place of the last applied entries, which a node could mistake for the torn end of its log. */
final class EditedLogFault implements Fault {
    private static final int PAGE = 4096;
    private static final int HEADER_BYTES = 8;
    private static final int CHECKSUM_BYTES = 4;
    private static final String REFUSAL = " has a damaged Raft log: ";
    private static final Pattern SEGMENT = Pattern.compile("log_(?:inprogress_)?(\\d+)(?:-\\d+)?");
    private static final Pattern SNAPSHOT = Pattern.compile("snapshot_\\d+_(\\d+)");

    @Override
    public String description() {
        return "Clears a page or flips a bit of the applied entries of a stopped node. The node must refuse to start.";
    }

    @Override
    public Evidence inject(Testbed bed) throws IOException {
        String node = bed.victim();
        Path data = bed.nodes().data(node);
        long applied = bed.cluster().status(node).getAppliedIndex();
        Await.until(LivenessChecker.BOUND, () -> mark(data) >= applied, node + " does not mark its applied entries");
        bed.nodes().kill(List.of(node));
        long mark = mark(data);
        if (files(data, SNAPSHOT).ceilingKey(mark) != null) {
            return new Evidence(false, "a snapshot of " + node + " covers its log, so the node may start");
        }
        Map.Entry<Long, Path> segment =
                Objects.requireNonNull(files(data, SEGMENT).floorEntry(mark));
        byte[] intact = Files.readAllBytes(segment.getValue());
        byte[] content = intact.clone();
        String damage = damage(content, mark - segment.getKey() + 1, bed.random()) + " in "
                + segment.getValue().getFileName();
        Files.write(segment.getValue(), content);

        long refusals = bed.nodes().logged(node, REFUSAL);
        Evidence refusal = EmptiedFolderFault.requireRefusal(bed, node);
        if (bed.nodes().logged(node, REFUSAL) == refusals) {
            bed.recorder().note(RunKeys.ERROR, "node", node + " did not report " + damage);
        } else {
            Files.write(segment.getValue(), intact);
        }
        return new Evidence(refusal.isConclusive(), refusal.text() + " with " + damage);
    }

    /** Damages one of the first entries of a segment, and returns the damage in words. */
    private static String damage(byte[] segment, long entries, Random random) throws IOException {
        CodedInputStream in = CodedInputStream.newInstance(segment);
        in.skipRawBytes(HEADER_BYTES);
        for (long i = 0; i < entries; i++) {
            in.skipRawBytes(in.readRawVarint32() + CHECKSUM_BYTES);
        }
        int at = random.nextInt(in.getTotalBytesRead());
        if (random.nextBoolean() && segment[at] != 0) { // the page of a large value may have only zeros
            int page = at / PAGE * PAGE;
            Arrays.fill(segment, page, Math.min(page + PAGE, segment.length), (byte) 0); // as before its sync
            return "a page of zeros at " + page;
        }
        segment[at] ^= (byte) (1 << random.nextInt(Byte.SIZE));
        return "a flipped bit at " + at;
    }

    /** Returns the index of the last entry that a node has marked as applied. The file has the term before it. */
    private static long mark(Path data) {
        try {
            return Long.parseLong(
                    Files.readString(data.resolve("log-mark")).trim().split(" +", -1)[1]);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the files with such names, by the log index in the name. */
    private static NavigableMap<Long, Path> files(Path data, Pattern names) throws IOException {
        NavigableMap<Long, Path> found = new TreeMap<>();
        try (Stream<Path> files = Files.walk(data.resolve("raft"))) {
            files.forEach(file -> {
                Matcher name = names.matcher(file.getFileName().toString());
                if (name.matches()) {
                    found.put(Long.parseLong(name.group(1)), file);
                }
            });
        }
        return found;
    }
}
