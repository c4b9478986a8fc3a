// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.node;

import io.holdfast.server.remote.ClusterConnection;
import io.holdfast.server.remote.CommandFailedException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/**
 * Lock that a program holds while it starts a node. Without it, two {@code up} at the same time would both start the
 * node: the second process fails, and removes the process id of the first. The build of a {@link ClassArchive} has such
 * a lock too.
 *
 * <p>The operating system releases the lock when the process ends. The file is not deleted, because another process
 * could then lock a new file of the same name at the same time.
 */
final class StartLock implements AutoCloseable {
    private static final long POLL_MILLIS = 50;

    private final FileChannel channel;

    private StartLock(FileChannel channel) {
        this.channel = channel;
    }

    /**
     * Waits for the lock.
     *
     * @param file is created if it does not exist; its folder must exist
     * @param deadline by {@link System#nanoTime}
     * @param whenTaken is run once if another {@code up} holds the lock
     * @return null if the lock was not released in time
     * @throws CommandFailedException if the file cannot be locked
     */
    static @Nullable StartLock acquire(Path file, long deadline, Runnable whenTaken) {
        boolean reported = false;
        while (true) {
            StartLock lock = tryAcquire(file);
            if (lock != null || System.nanoTime() - deadline >= 0) {
                return lock;
            }
            if (!reported) {
                reported = true;
                whenTaken.run();
            }
            ClusterConnection.sleep(POLL_MILLIS);
        }
    }

    private static @Nullable StartLock tryAcquire(Path file) {
        try {
            FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            if (isLocked(channel)) {
                return new StartLock(channel);
            }
            channel.close();
            return null;
        } catch (IOException e) {
            throw unusable(file, e);
        }
    }

    private static boolean isLocked(FileChannel channel) throws IOException {
        try {
            FileLock lock = channel.tryLock();
            return lock != null;
        } catch (OverlappingFileLockException e) {
            return false; // this program holds it
        }
    }

    private static CommandFailedException unusable(Path file, IOException cause) {
        return new CommandFailedException(
                "the file " + file + ", which keeps a second command from doing the same work, cannot be locked ("
                        + cause + "); make it and its folder writable",
                cause);
    }

    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException e) {
            throw new CommandFailedException("a lock of `holdfast up` was not released: " + e.getMessage(), e);
        }
    }
}
