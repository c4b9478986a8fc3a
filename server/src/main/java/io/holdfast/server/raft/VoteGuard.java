// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;

/**
 * Restricts the votes of a node whose log had a gap at its end, and makes every vote durable ({@code
 * docs/design/recovery.md}).
 *
 * <p>Elections in Raft are safe because a node votes only for logs that are at least as long as its own. A node with a
 * gap may have acknowledged entries that it has lost. So it compares candidates with a log that certainly contains
 * these entries: the log of a leader, or the longest log of all members. It does not vote until it has found one.
 */
public final class VoteGuard {
    private static final String FILE = "log-gap";

    private final Path marker;
    private final Path voteFolder;
    private volatile boolean restricted;
    /** Entry that a candidate's log must reach; null if it is not known yet. */
    private volatile @Nullable TermIndex least;

    /** @param voteFolder the folder in which Ratis replaces the file with its vote */
    VoteGuard(Path dataFolder, Path voteFolder) {
        this.marker = dataFolder.resolve(FILE);
        this.voteFolder = voteFolder;
        this.restricted = Files.exists(marker);
    }

    /** Restricts the votes of the node from its next start on. The restriction is durable. */
    public static void restrict(Path dataFolder) throws IOException {
        Path marker = dataFolder.resolve(FILE);
        if (!Files.exists(marker)) {
            Files.createFile(marker);
        }
        FileTrees.syncEntry(dataFolder);
    }

    /** Returns whether the node may still lack entries that it has acknowledged. */
    public boolean isRestricted() {
        return restricted;
    }

    /** Returns the file whose existence restricts the votes. */
    public Path marker() {
        return marker;
    }

    /** Returns whether {@link #require} was called. */
    public boolean knowsLeast() {
        return least != null;
    }

    /** Allows votes for logs that end with this entry or a later one. */
    public void require(TermIndex entry) {
        least = entry;
    }

    /** Returns whether this node may vote for a node whose log ends with this entry. */
    public boolean allows(TermIndex last) {
        TermIndex required = least;
        return !restricted || (required != null && last.compareTo(required) >= 0);
    }

    /** Removes the restriction, because the log of this node is complete again. */
    public void lift() throws IOException {
        Files.deleteIfExists(marker);
        restricted = false;
    }

    /** Makes the vote durable that Ratis has just written. Ratis syncs the file, but not its new name. */
    void sync() throws IOException {
        FileTrees.syncEntry(voteFolder);
    }
}
