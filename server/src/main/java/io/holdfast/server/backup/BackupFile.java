// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.backup;

import com.google.common.collect.Iterators;
import com.google.protobuf.InvalidProtocolBufferException;
import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.v1.BackupChunk;
import io.holdfast.protocol.v1.BackupHeader;
import io.holdfast.server.raft.FileTrees;
import io.holdfast.statemachine.StateCursor;
import io.holdfast.statemachine.store.Store;
import io.holdfast.statemachine.store.StoreReader;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.DigestInputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipException;

/**
 * Writes and reads backups. A backup contains rows, not files of RocksDB, so it does not depend on that library.
 *
 * <p>The file is compressed with gzip. It contains a line that names the format, a {@link BackupHeader}, the key and
 * value of each row, an empty key, and the SHA-256 of everything before. Each header, key and value begins with its
 * length in four bytes.
 */
public final class BackupFile {
    private static final byte[] MAGIC = "holdfast backup 1\n".getBytes(StandardCharsets.US_ASCII);
    private static final int MAX_PART_BYTES = 64 << 20;
    private static final int BUFFER_BYTES = 64 << 10;

    /**
     * Description of a complete backup.
     *
     * @param sha256 the checksum, in hexadecimal digits
     */
    public record Summary(BackupHeader header, long rows, String sha256) {}

    private BackupFile() {}

    /** Writes a state without compression. The receiver compresses it, which saves processor time on the node. */
    public static void write(BackupHeader header, StateCursor state, OutputStream target) throws IOException {
        MessageDigest digest = newDigest();
        DataOutputStream out =
                new DataOutputStream(new DigestOutputStream(new BufferedOutputStream(target, BUFFER_BYTES), digest));
        out.write(MAGIC);
        writePart(out, header.toByteArray());
        List<StoreReader.Found> page = state.rowsAfter(new byte[0]);
        while (!page.isEmpty()) {
            for (StoreReader.Found row : page) {
                writePart(out, row.key());
                writePart(out, row.value());
            }
            page = state.rowsAfter(page.get(page.size() - 1).key());
        }
        writePart(out, new byte[0]);
        out.write(digest.digest());
        out.flush();
    }

    private static void writePart(DataOutputStream out, byte[] part) throws IOException {
        out.writeInt(part.length);
        out.write(part);
    }

    /** Compresses, syncs and verifies a backup. It replaces the file only after that. Only its owner may read it. */
    public static Summary save(Iterator<BackupChunk> chunks, Path file) throws IOException {
        Path folder = Objects.requireNonNull(file.toAbsolutePath().getParent());
        Path partial = Files.createTempFile(folder, "." + file.getFileName(), ".partial");
        try {
            try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(partial), BUFFER_BYTES)) {
                while (chunks.hasNext()) {
                    chunks.next().getData().writeTo(out);
                }
            }
            try (FileChannel channel = FileChannel.open(partial, StandardOpenOption.WRITE)) {
                channel.force(true);
            }
            Summary summary = read(partial, rows -> {});
            Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
            FileTrees.syncEntry(folder);
            return summary;
        } finally {
            Files.deleteIfExists(partial);
        }
    }

    /** Compresses and verifies a backup while it passes to a stream. After a failure, the stream has no valid end. */
    public static Summary send(Iterator<BackupChunk> chunks, OutputStream target) throws IOException {
        GZIPOutputStream out = new GZIPOutputStream(target, BUFFER_BYTES);
        Iterator<InputStream> copied = Iterators.transform(chunks, chunk -> {
            try {
                chunk.getData().writeTo(out);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return chunk.getData().newInput();
        });
        try {
            Summary summary =
                    readContent(new SequenceInputStream(Iterators.asEnumeration(copied)), "the backup", rows -> {});
            out.finish();
            return summary;
        } catch (UncheckedIOException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /**
     * Reads and verifies a backup. The rows are valid only if this method returns.
     *
     * @param file the backup; {@code -} for standard input
     * @throws IOException if the file is damaged or incomplete, or needs a later release
     */
    public static Summary read(Path file, Consumer<List<Store.Change>> rows) throws IOException {
        boolean isPiped = file.toString().equals("-");
        String name = isPiped ? "standard input" : file.toString();
        try (InputStream compressed = isPiped ? System.in : Files.newInputStream(file);
                InputStream content = new GZIPInputStream(compressed, BUFFER_BYTES)) {
            return readContent(content, name, rows);
        } catch (EOFException | ZipException | InvalidProtocolBufferException e) {
            String reason = e instanceof EOFException ? "it ends early" : String.valueOf(e.getMessage());
            throw new IOException(name + " is damaged or is not a backup (" + reason + "); use another backup", e);
        }
    }

    private static Summary readContent(InputStream content, String name, Consumer<List<Store.Change>> rows)
            throws IOException {
        MessageDigest digest = newDigest();
        DataInputStream in = new DataInputStream(new DigestInputStream(new BufferedInputStream(content), digest));
        BackupHeader header = readHeader(in, name);
        long count = readRows(in, rows);
        byte[] checksum = digest.digest();
        if (!Arrays.equals(checksum, in.readNBytes(checksum.length)) || in.read() >= 0) {
            throw new ZipException("wrong checksum");
        }
        return new Summary(header, count, HexFormat.of().formatHex(checksum));
    }

    private static BackupHeader readHeader(DataInputStream in, String name) throws IOException {
        if (!Arrays.equals(MAGIC, in.readNBytes(MAGIC.length))) {
            throw new ZipException("unknown format");
        }
        BackupHeader header = BackupHeader.parseFrom(readPart(in));
        if (header.getClusterVersion() > ClusterVersions.LATEST) {
            throw new IOException(name + " has version " + header.getClusterVersion()
                    + ", but this release supports versions up to " + ClusterVersions.LATEST + "; use a later release");
        }
        return header;
    }

    private static long readRows(DataInputStream in, Consumer<List<Store.Change>> rows) throws IOException {
        List<Store.Change> batch = new ArrayList<>();
        long count = 0;
        long bytes = 0;
        for (byte[] key = readPart(in); key.length > 0; key = readPart(in)) {
            byte[] value = readPart(in);
            batch.add(new Store.Change(key, value));
            count++;
            bytes += key.length + value.length;
            if (bytes >= BUFFER_BYTES) {
                rows.accept(batch);
                batch = new ArrayList<>();
                bytes = 0;
            }
        }
        rows.accept(batch);
        return count;
    }

    private static byte[] readPart(DataInputStream in) throws IOException {
        int length = in.readInt();
        if (length < 0 || length > MAX_PART_BYTES) {
            throw new ZipException("invalid length " + length);
        }
        byte[] part = new byte[length];
        in.readFully(part);
        return part;
    }

    private static MessageDigest newDigest() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has SHA-256", e);
        }
    }
}
