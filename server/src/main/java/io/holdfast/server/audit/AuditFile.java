// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.audit;

import io.holdfast.server.config.SecurityConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.logging.ErrorManager;
import java.util.logging.FileHandler;
import java.util.logging.Formatter;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import org.jspecify.annotations.Nullable;

/** Rotated files {@code <name>.0.log}, the newest, {@code <name>.1.log} and so on. One thread uses them. */
final class AuditFile implements AutoCloseable {
    private final Path folder;
    private final String name;
    private final SecurityConfig.Audit settings;
    private @Nullable FileHandler files;
    private @Nullable Exception failure;

    AuditFile(Path folder, String name, SecurityConfig.Audit settings) {
        this.folder = folder;
        this.name = name;
        this.settings = settings;
    }

    /** Appends a line. After a failure, the next line opens the file again. */
    void append(String line) throws IOException {
        FileHandler open = files != null ? files : open();
        open.publish(new LogRecord(Level.INFO, line));
        Exception failed = failure;
        if (failed != null) {
            close();
            throw new IOException(failed);
        }
    }

    private FileHandler open() throws IOException {
        Files.createDirectories(folder);
        String pattern = folder.resolve(name).toString().replace("%", "%%") + ".%g.log";
        FileHandler opened = new FileHandler(pattern, settings.fileBytes(), settings.files(), true);
        opened.setEncoding("UTF-8");
        opened.setFormatter(new Formatter() {
            @Override
            public String format(LogRecord line) {
                return line.getMessage() + "\n";
            }
        });
        opened.setErrorManager(new ErrorManager() {
            @Override
            public synchronized void error(String message, Exception cause, int code) {
                failure = cause;
            }
        });
        files = opened;
        return opened;
    }

    @Override
    public void close() {
        if (files != null) {
            files.close();
        }
        files = null;
        failure = null;
    }
}
