// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.node;

import com.google.common.io.Closer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Exclusive use of a data folder, among all processes and within this JVM. */
final class FolderLock implements AutoCloseable {
    static final String FILE = "lock";

    private final Closer channels = Closer.create();

    private FolderLock() {}

    static FolderLock acquire(Path folder) throws IOException, NodeStartException {
        FolderLock lock = new FolderLock();
        String user = "another process; stop that process";
        try {
            lock.excludeThisJvm(folder);
            FileChannel file = lock.channels.register(
                    FileChannel.open(folder.resolve(FILE), StandardOpenOption.CREATE, StandardOpenOption.WRITE));
            if (file.tryLock() != null) {
                return lock;
            }
        } catch (OverlappingFileLockException e) {
            user = "another node of this JVM; close that node";
        } catch (IOException e) {
            lock.close();
            throw e;
        }
        lock.close();
        throw new NodeStartException(
                "the data folder " + folder + " is used by " + user + ", or configure another folder");
    }

    /**
     * Refuses a second node of this JVM before it opens the file. A process loses its lock of a file when it closes any
     * descriptor of it. The JDK refuses overlapping locks by itself, for all class loaders.
     */
    private void excludeThisJvm(Path folder) {
        try {
            channels.register(FileChannel.open(folder)).tryLock(0, 1, /* shared= */ true);
        } catch (IOException e) {
            // Some file systems cannot lock a folder.
        }
    }

    @Override
    public void close() {
        try {
            channels.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
