// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.store;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.rocksdb.NativeLibraryLoader;
import org.rocksdb.RocksDB;
import org.rocksdb.util.Environment;

/**
 * Loads RocksDB's native library. RocksDB copies it from the jar to a temporary file of 17 MB. It removes the file when
 * the process exits, but not when the process is killed. So this class removes it as soon as the library is loaded.
 */
public final class RocksLibrary {
    private static boolean loaded;

    private RocksLibrary() {}

    /** Loads the library through the temporary folder, unless it is loaded. */
    static synchronized void load() {
        try {
            if (!loaded) {
                loadThrough(Files.createTempDirectory("holdfast-rocksdb"));
            }
        } catch (IOException e) {
            throw new UncheckedIOException("RocksDB's native library cannot be copied to the temporary folder", e);
        }
    }

    /**
     * Loads the library, unless it is loaded. Call this method before the first use of a store.
     *
     * @param fallback folder that this method creates and removes if the temporary folder is read-only or mounted with
     *     {@code noexec}; no other process may use it
     * @throws IOException if neither folder serves
     */
    public static synchronized void load(Path fallback) throws IOException {
        try {
            load();
        } catch (UncheckedIOException | UnsatisfiedLinkError first) {
            try {
                loadThrough(Files.createDirectories(fallback));
            } catch (IOException | UnsatisfiedLinkError second) {
                second.addSuppressed(first);
                throw new IOException(
                        "RocksDB's native library can be loaded neither from " + System.getProperty("java.io.tmpdir")
                                + " nor from " + fallback + " (" + second + "); name a writable folder without noexec"
                                + " in JAVA_TOOL_OPTIONS=-Djava.io.tmpdir=FOLDER",
                        second);
            }
        }
    }

    private static void loadThrough(Path folder) throws IOException {
        try {
            NativeLibraryLoader.getInstance().loadLibrary(folder.toString());
        } catch (RuntimeException e) { // RocksDB wraps some failures of files
            throw new IOException(e);
        } finally {
            remove(folder);
        }
        RocksDB.loadLibrary(); // finds the library loaded
        loaded = true;
    }

    private static void remove(Path folder) {
        try {
            Files.deleteIfExists(folder.resolve(Environment.getJniLibraryFileName("rocksdb")));
            Files.delete(folder);
        } catch (IOException e) {
            // Some systems keep a loaded library. RocksDB removes the file when the process exits.
        }
    }
}
