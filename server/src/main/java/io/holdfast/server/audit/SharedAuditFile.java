// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.audit;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.holdfast.server.config.SecurityConfig;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * One of the three logs. Each user may add a quarter of a file a day to its common files. Its further lines of that day
 * go to files of its own, so that a flood rotates only these. One thread uses it.
 */
final class SharedAuditFile implements AutoCloseable {
    private static final int SHARES_PER_FILE = 4;

    /** Maximum number of open files of single users. */
    private static final int OPEN = 8;

    private final Path folder;
    private final String name;
    private final SecurityConfig.Audit settings;
    private final AuditFile common;

    /** Bytes of the lines of each user on {@link #day}. Only administrators can add users, which bounds the map. */
    private final Map<String, Long> written = new HashMap<>();

    /** Open files of single users, the least recently used first. */
    private final Map<String, AuditFile> own = new LinkedHashMap<>(OPEN, 0.75f, true);

    private LocalDate day = LocalDate.MIN;

    SharedAuditFile(Path folder, String name, SecurityConfig.Audit settings) {
        this.folder = folder;
        this.name = name;
        this.settings = settings;
        this.common = new AuditFile(folder, name, settings);
    }

    /**
     * Appends an event.
     *
     * @param owner the user that has caused it; empty for all callers without valid credentials
     */
    void append(String owner, AuditEvent event) throws IOException {
        LocalDate today = LocalDate.ofInstant(event.time(), ZoneOffset.UTC);
        if (today.isAfter(day)) {
            day = today;
            written.clear();
        }
        String line = event.toJson();
        long bytes = written.merge(owner, line.getBytes(UTF_8).length + 1L, Long::sum);
        (bytes <= settings.fileBytes() / SHARES_PER_FILE ? common : fileOf(owner)).append(line);
    }

    private AuditFile fileOf(String owner) {
        if (own.size() == OPEN && !own.containsKey(owner)) {
            Iterator<AuditFile> eldest = own.values().iterator();
            eldest.next().close();
            eldest.remove();
        }
        String suffix = owner.isEmpty() ? ".anonymous" : ".user-" + URLEncoder.encode(owner, UTF_8);
        return own.computeIfAbsent(owner, key -> new AuditFile(folder, name + suffix, settings));
    }

    @Override
    public void close() {
        common.close();
        own.values().forEach(AuditFile::close);
    }
}
