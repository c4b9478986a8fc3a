// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.cluster;

import io.holdfast.server.config.MemberConfig;
import io.holdfast.server.raft.FileTrees;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Simulates a power loss: removes any subset of the pages that nodes have written since the last sync of their file.
 * {@code unsynced.c} describes how it tracks these pages. It needs a C compiler, and no privileges.
 *
 * <pre>{@code
 * PowerLoss power = PowerLoss.prepare(folder);
 * ProcessCluster cluster = ProcessCluster.start(power.watching(ClusterPlan.of(3)));
 * cluster.kill9All();
 * power.strike(cluster, cluster.nodes(), random);
 * cluster.restartAll();
 * }</pre>
 */
public final class PowerLoss {
    private static final int PAGE = 4096;
    private static final long TRUNCATED = -1;
    private static final String RENAMED = "renamed-";
    private static final String PATH = ".path";
    private static final String OPEN_SEGMENT = "log_inprogress_";

    private final Path library;

    private PowerLoss(Path library) {
        this.library = library;
    }

    /**
     * Effects of a power loss.
     *
     * @param pages pages that have their earlier content again
     * @param kept pages that were not synced, and kept their new content
     * @param renames files whose replacement by a rename was undone
     */
    public record Losses(int pages, int kept, int renames) {
        /** Returns the sum. */
        public Losses plus(Losses other) {
            return new Losses(pages + other.pages, kept + other.kept, renames + other.renames);
        }
    }

    /**
     * Builds the library in that folder.
     *
     * @throws IOException if there is no C compiler; the message says so
     */
    public static PowerLoss prepare(Path folder) throws IOException {
        return new PowerLoss(NativeLibrary.compile("unsynced", folder));
    }

    /** Returns a plan whose nodes can lose their unsynced data. */
    public ClusterPlan watching(ClusterPlan plan) {
        return plan.withEnvironment(member -> Map.of(
                "LD_PRELOAD",
                library.toString(),
                "UNSYNCED_WATCH",
                member.data().toString(),
                "UNSYNCED_JOURNAL",
                journal(member).toString()));
    }

    /**
     * Returns the folder of the journals, on the volume of the data folder: it has links to files that were replaced.
     */
    private static Path journal(MemberConfig member) {
        Path journal = member.data().resolveSibling(member.name() + ".unsynced");
        try {
            return Files.createDirectories(journal);
        } catch (IOException e) {
            throw new ClusterFaultException("cannot make " + journal + ": " + e.getMessage(), e);
        }
    }

    /** Deletes the journals of a node whose data was deleted, because new files may get the same inodes. */
    public static void forget(MemberConfig member) throws IOException {
        FileTrees.delete(journal(member));
    }

    /** Returns the bytes in the unsynced pages of a running node's log; 0 if files disappear during the search. */
    public static long unsyncedLogBytes(MemberConfig member) {
        try (Stream<Path> segments = Files.find(
                member.data(),
                Integer.MAX_VALUE,
                (path, attributes) -> path.getFileName().toString().startsWith(OPEN_SEGMENT))) {
            long bytes = 0;
            for (Path segment : segments.toList()) {
                bytes += (long) PAGE
                        * read(journal(member).resolve(inode(segment))).size();
            }
            return bytes;
        } catch (IOException | UncheckedIOException e) { // a sync also removes the journal
            return 0;
        }
    }

    private static String inode(Path file) throws IOException {
        return Files.getAttribute(file, "unix:ino").toString();
    }

    /** Removes a random subset of the unsynced data of these nodes, which must be down. */
    public Losses strike(ProcessCluster cluster, List<String> nodes, Random random) {
        Losses all = new Losses(0, 0, 0);
        for (MemberConfig member :
                nodes.stream().map(cluster.config()::requireMember).toList()) {
            try {
                all = all.plus(strike(member.data(), journal(member), random));
            } catch (IOException e) {
                throw new UncheckedIOException("the power loss of " + member.name() + " failed: " + e, e);
            }
        }
        return all;
    }

    private static Losses strike(Path data, Path journal, Random random) throws IOException {
        Map<String, Path> files = new HashMap<>();
        try (Stream<Path> paths = Files.walk(data)) {
            for (Path path : paths.filter(Files::isRegularFile).toList()) {
                files.put(inode(path), path);
            }
        }
        Losses losses = new Losses(0, 0, 0);
        List<Path> records;
        try (Stream<Path> entries = Files.list(journal)) {
            records = entries.sorted().toList();
        }
        for (Path record : records) {
            Path file = files.get(record.getFileName().toString());
            if (file != null) {
                losses = losses.plus(losePages(file, read(record), random));
            }
        }
        losses = losses.plus(new Losses(0, 0, undoRenames(records, random)));
        for (Path record : records) {
            Files.deleteIfExists(record);
        }
        return losses;
    }

    /** Returns the content of each page at the last sync of its file: the first record of a page. */
    private static Map<Long, byte[]> read(Path journal) throws IOException {
        Map<Long, byte[]> pages = new TreeMap<>();
        try (DataInputStream in = new DataInputStream(new BufferedInputStream(Files.newInputStream(journal)))) {
            while (true) {
                ByteBuffer header = ByteBuffer.wrap(in.readNBytes(12)).order(ByteOrder.LITTLE_ENDIAN);
                if (header.limit() < 12) {
                    return pages; // the end of the journal, or of the process
                }
                long page = header.getLong();
                byte[] content = new byte[header.getInt()];
                in.readFully(content);
                if (page == TRUNCATED) {
                    truncate(
                            pages,
                            ByteBuffer.wrap(content)
                                    .order(ByteOrder.LITTLE_ENDIAN)
                                    .getLong());
                } else {
                    pages.putIfAbsent(page, content);
                }
            }
        } catch (EOFException e) {
            return pages; // the process was killed while it wrote the last record
        }
    }

    private static void truncate(Map<Long, byte[]> pages, long length) {
        pages.replaceAll((page, content) ->
                Arrays.copyOf(content, (int) Math.max(0, Math.min(content.length, length - page * PAGE))));
    }

    /** Restores the earlier content of some pages. Their share differs between files. */
    private static Losses losePages(Path file, Map<Long, byte[]> pages, Random random) throws IOException {
        double share = random.nextDouble();
        int lost = 0;
        int kept = 0;
        try (RandomAccessFile out = new RandomAccessFile(file.toFile(), "rw")) {
            long size = out.length();
            for (Map.Entry<Long, byte[]> page : pages.entrySet()) {
                long at = page.getKey() * PAGE;
                if (at < size && random.nextDouble() < share) {
                    out.seek(at);
                    out.write(Arrays.copyOf(page.getValue(), (int) Math.min(PAGE, size - at)));
                    lost++;
                } else {
                    kept++;
                }
            }
        }
        return new Losses(lost, kept, 0);
    }

    /** Undoes a random number of the last renames in each folder, because file systems keep the order of renames. */
    private static int undoRenames(List<Path> records, Random random) throws IOException {
        Map<String, TreeMap<Integer, Path>> folders = new TreeMap<>();
        for (Path record : records) {
            String name = record.getFileName().toString();
            if (name.startsWith(RENAMED) && !name.endsWith(PATH)) {
                int number = name.lastIndexOf('-');
                folders.computeIfAbsent(name.substring(0, number), folder -> new TreeMap<>())
                        .put(Integer.parseInt(name.substring(number + 1)), record);
            }
        }
        int undone = 0;
        for (TreeMap<Integer, Path> folder : folders.values()) {
            int keep = random.nextInt(folder.size() + 1);
            for (Path replaced : folder.tailMap(keep, true).descendingMap().values()) {
                Path path = Path.of(Files.readString(replaced.resolveSibling(replaced.getFileName() + PATH)));
                if (Files.exists(path)) {
                    Files.move(replaced, path, StandardCopyOption.REPLACE_EXISTING);
                    undone++;
                }
            }
        }
        return undone;
    }
}
