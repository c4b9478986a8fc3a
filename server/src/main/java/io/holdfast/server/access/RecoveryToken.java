// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.access;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Token that stands for root at one node, because its hash is in a file in the node's data folder. An operator who has
 * lost root's password, but can write that folder, sets a new password with it. Closing it deletes the file.
 */
public final class RecoveryToken implements AutoCloseable {
    static final String PREFIX = "hfr_";
    private static final String FILE = "recovery-token";

    /** Time after which a file that was left behind is not valid any more. */
    private static final Duration VALIDITY = Duration.ofMinutes(5);

    private final String token = Tokens.create(PREFIX);
    private final List<Path> files = new ArrayList<>();

    /** Makes this token valid for the node with that data folder. */
    public void install(Path data) throws IOException {
        files.add(Files.write(data.resolve(FILE), Tokens.digest(token).toByteArray()));
    }

    /** Returns the header {@code authorization} for this token. */
    public String authorization() {
        return Credentials.bearer(token);
    }

    /**
     * Checks tokens at one node. A file is valid for a time after the node has first read it, and never if it is from
     * before the node's start. So the wall clock has no influence. Safe for any thread.
     */
    static final class Verifier {
        private final Path file;
        private final LongSupplier nanoTime;
        private byte[] digest = new byte[0];
        private long expiry;

        Verifier(Path data, LongSupplier nanoTime) {
            this.file = data.resolve(FILE);
            this.nanoTime = nanoTime;
            var _ = read(Duration.ZERO);
        }

        /** Returns whether a token is valid. It reads the disk. */
        synchronized boolean isValid(String token) {
            return read(VALIDITY)
                    && nanoTime.getAsLong() - expiry < 0
                    && MessageDigest.isEqual(digest, Tokens.digest(token).toByteArray());
        }

        /** Returns whether the file is readable. A new content gets this validity. */
        private boolean read(Duration validity) {
            try {
                byte[] found = Files.readAllBytes(file);
                if (!MessageDigest.isEqual(found, digest)) {
                    digest = found;
                    expiry = nanoTime.getAsLong() + validity.toNanos();
                }
                return true;
            } catch (IOException e) {
                return false;
            }
        }
    }

    @Override
    public void close() throws IOException {
        for (Path file : files) {
            Files.deleteIfExists(file);
        }
    }
}
