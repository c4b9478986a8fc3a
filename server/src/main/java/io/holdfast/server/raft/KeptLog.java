// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import java.io.File;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Decides how much of the log stays after a snapshot, for members that were away for a moment. */
final class KeptLog {
    /** Maximum number of entries that stay. */
    static final int ENTRIES = 1_000;

    /** Maximum size of the segments that stay although the snapshot contains them. */
    static final long BYTES = 32L << 20;

    /** The same maximum for segments that a responding follower still needs. */
    static final long NEEDED_BYTES = 1L << 30;

    private static final Pattern CLOSED = Pattern.compile("log_\\d+-(\\d+)");

    /** Sizes of the closed segments, by their last entries. */
    private final NavigableMap<Long, Long> segments;

    KeptLog(Map<Long, Long> segments) {
        this.segments = new TreeMap<>(segments);
    }

    /** Reads the sizes of the segments in a folder. */
    static KeptLog in(Path folder) {
        Map<Long, Long> segments = new HashMap<>();
        for (File file : Objects.requireNonNullElse(folder.toFile().listFiles(), new File[0])) {
            Matcher closed = CLOSED.matcher(file.getName());
            if (closed.matches()) {
                segments.put(Long.parseLong(closed.group(1)), file.length()); // 0 if it was purged meanwhile
            }
        }
        return new KeptLog(segments);
    }

    /**
     * Returns the last entry to purge; negative if there is none.
     *
     * @param snapshot the last entry in the snapshot
     * @param last the last entry in the log
     * @param confirmed the last entry that all responding followers have
     */
    long purgeIndex(long snapshot, long last, long confirmed) {
        long byEntries = Math.min(snapshot, last - ENTRIES);
        long byBytes = Math.max(Math.min(beyond(BYTES, snapshot), confirmed - 1), beyond(NEEDED_BYTES, snapshot));
        return Math.max(byEntries, byBytes);
    }

    /** Returns the last entry of the newest segment that does not fit into the bytes before the snapshot; or -1. */
    private long beyond(long bytes, long snapshot) {
        long sum = 0;
        for (Map.Entry<Long, Long> segment :
                segments.headMap(snapshot, true).descendingMap().entrySet()) {
            sum += segment.getValue();
            if (sum > bytes) {
                return segment.getKey();
            }
        }
        return -1;
    }
}
