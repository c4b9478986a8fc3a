// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;

/** Checks Ratis' files with the term and with the members. They have no checksums. */
final class RaftMetadata {
    /** Name of Ratis' file with the current term and vote. */
    static final String VOTES = "raft-meta";

    /** Name of Ratis' file with the last applied entry that has members. */
    private static final String MEMBERS = "raft-meta.conf";

    /** Name of Ratis' file with the members of its start. It exists until an entry with members is applied. */
    static final String FIRST_MEMBERS = "raft-meta.bootstrap";

    private static final String MEMBERS_COPY = "members-copy";
    private static final Pattern TERM = Pattern.compile("^term=(\\d{1,18})$", Pattern.MULTILINE);

    private RaftMetadata() {}

    /**
     * Copies the file with the members, before the log that also has them is purged. The copy only serves
     * {@link #check}, so it need not be durable.
     */
    static void copyMembers(GroupFolder group) throws IOException {
        Path members = group.log().resolve(MEMBERS);
        if (Files.exists(members)) {
            Files.write(group.path().resolve(MEMBERS_COPY), Files.readAllBytes(members));
        }
    }

    /**
     * Raises the stored term to that of the last entry. A follower can have synced entries of a term that this file
     * does not have, and would then accept an earlier leader. The node needs no vote for that term: each candidate of
     * the term has an older log. Ratis itself does not start if the file has no term.
     */
    static void raiseTerm(GroupFolder group, long lastTerm) throws IOException {
        Path votes = group.log().resolve(VOTES);
        Matcher term = TERM.matcher(new String(bytes(votes), StandardCharsets.ISO_8859_1));
        if (term.find() && Long.parseLong(term.group(1)) < lastTerm) {
            Path next = Files.writeString(
                    votes.resolveSibling(VOTES + ".next"),
                    "votedFor=\nterm=" + lastTerm + "\n",
                    StandardOpenOption.CREATE,
                    StandardOpenOption.TRUNCATE_EXISTING,
                    StandardOpenOption.SYNC);
            Files.move(next, votes, StandardCopyOption.ATOMIC_MOVE);
            FileTrees.syncEntry(group.log());
        }
    }

    /**
     * Makes Ratis use the members of the node's identity, unless it can read later ones. It would refuse to start with
     * a damaged file, or if the identity has changed since its last start.
     */
    static void removeUnusableMembers(GroupFolder group) throws IOException {
        Files.deleteIfExists(group.log().resolve(FIRST_MEMBERS));
        Path members = group.log().resolve(MEMBERS);
        if (!entry(members).hasConfigurationEntry()) {
            Files.deleteIfExists(members);
        }
    }

    /** Refuses members that Ratis would accept although they have changed. */
    static void check(GroupFolder group) throws IOException {
        LogEntryProto members = entry(group.log().resolve(MEMBERS));
        LogEntryProto copy = entry(group.path().resolve(MEMBERS_COPY));
        if (members.hasConfigurationEntry()
                && copy.hasConfigurationEntry()
                && members.getIndex() == copy.getIndex()
                && !peers(members).equals(peers(copy))) {
            throw new DamagedLogException("its file " + MEMBERS + " has the members " + peers(members) + ", but "
                    + MEMBERS_COPY + " has " + peers(copy));
        }
    }

    private static byte[] bytes(Path file) throws IOException {
        return Files.exists(file) ? Files.readAllBytes(file) : new byte[0];
    }

    private static LogEntryProto entry(Path file) throws IOException {
        try {
            return LogEntryProto.parseFrom(bytes(file));
        } catch (InvalidProtocolBufferException e) {
            return LogEntryProto.getDefaultInstance();
        }
    }

    private static List<String> peers(LogEntryProto entry) {
        return entry.getConfigurationEntry().getPeersList().stream()
                .map(peer -> peer.getId().toStringUtf8())
                .sorted()
                .toList();
    }
}
