// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.access;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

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

    /** Returns whether a token is valid for the node with that data folder. It reads the disk. */
    static boolean isValid(Path data, String token) {
        try {
            Path file = data.resolve(FILE);
            return Files.getLastModifiedTime(file).toInstant().plus(VALIDITY).isAfter(Instant.now())
                    && MessageDigest.isEqual(
                            Files.readAllBytes(file), Tokens.digest(token).toByteArray());
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public void close() throws IOException {
        for (Path file : files) {
            Files.deleteIfExists(file);
        }
    }
}
