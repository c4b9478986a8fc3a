// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.world;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.TextFormat;
import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.v1.Outcome;
import io.holdfast.statemachine.Kernel;
import io.holdfast.statemachine.core.ApplyListener;
import io.holdfast.statemachine.core.ApplyResult;
import io.holdfast.statemachine.log.LogEntry;
import io.holdfast.statemachine.log.LogItem;
import io.holdfast.statemachine.store.MemoryStore;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Generates the log of a recording: the entries of a {@link World}, and then {@link RareOperations}. Only the script
 * {@code server/src/test/releases/record} runs it.
 */
final class RecordingLog {
    private static final int STEPS = 3_000;
    /** A recording has one node, which is elected once. */
    private static final long TERM = 1;
    /** Budget of the entries after those of the world. */
    private static final int WORK = 150;

    private static final int LONGEST = 20_000;

    private final Kernel kernel = new Kernel(new MemoryStore());
    private final List<LogEntry> entries = new ArrayList<>();
    private final Map<Long, Long> sequences = new HashMap<>();

    @Test
    @EnabledIfSystemProperty(named = "recording.log", matches = ".+")
    void write() throws IOException {
        World.crowdedLog(Long.getLong("recording.seed", 1), STEPS).forEach(logged -> append(inOneTerm(logged)));
        finishWork();
        new RareOperations(this).append();
        apply("mark {}");
        try (OutputStream out = Files.newOutputStream(Path.of(System.getProperty("recording.log")))) {
            for (LogEntry entry : entries) {
                entry.writeDelimitedTo(out);
            }
        }
    }

    /** Returns the entry for {@link #TERM}. An expiry that named an earlier term still does. */
    private static LogEntry inOneTerm(Replica.Logged logged) {
        LogEntry.Builder entry = logged.entry().toBuilder();
        for (LogItem.Builder item : entry.getItemsBuilderList()) {
            if (item.hasExpire()) {
                item.getExpireBuilder().setTerm(item.getExpire().getTerm() == logged.term() ? TERM : TERM - 1);
            }
        }
        return entry.build();
    }

    /** Opens a session of a user, and returns its id. */
    long open(long user) {
        return open("user: " + user);
    }

    /** Opens a session whose client acknowledges returnable outcomes, and returns its id. */
    long openAcknowledging() {
        return open("acknowledges_at_once: true");
    }

    long open(String fields) {
        return apply("open { client_name: 'rare' ttl_nanos: 100 secret: 'secret' " + fields + " }").stream()
                .flatMap(applied -> applied.opened().stream())
                .findFirst()
                .orElseThrow()
                .value();
    }

    /** Applies a command in protobuf's text format. Returns its outcome; the default instance if it waits. */
    Outcome send(long session, String command) {
        return send(session, "", command);
    }

    /** Applies a command with further fields that the leader sets. */
    Outcome send(long session, String fields, String command) {
        long sequence = sequences.merge(session, 1L, Long::sum);
        return apply("command { session: " + session + " " + fields + " command { sequence: " + sequence + " " + command
                        + " } }")
                .stream()
                .flatMap(applied -> applied.completions().stream())
                .filter(done -> done.session().value() == session && done.sequence() == sequence)
                .map(ApplyResult.Completion::outcome)
                .findFirst()
                .orElse(Outcome.getDefaultInstance());
    }

    /** Leaves a command in the backlog, and skips it. */
    void skip(long session) {
        long next = sequences.getOrDefault(session, 0L) + 1;
        LogEntry.Builder entry = emptyEntry().setWork(1);
        for (long sequence = next; sequence <= next + 1; sequence++) {
            entry.addItemsBuilder()
                    .getCommandBuilder()
                    .setSession(session)
                    .getCommandBuilder()
                    .setSequence(sequence)
                    .addAcknowledged(sequence - 1)
                    .getCancelBuilder();
        }
        assertThat(append(entry.build()).backlog()).isEqualTo(1);
        assertThat(append(emptyEntry().addSkippedSessions(session).build()).completions())
                .isEmpty();
        sequences.put(session, next);
    }

    /** Closes a session, and keeps its bound entries with a tag. */
    void close(long session, long keptTag) {
        apply("close { session: " + session + " kept_tags: " + keptTag + " }");
    }

    /** Advances the log time, and fires all timers that are due. */
    void tick(long nanos) {
        append(emptyEntry().setTimeNanos(kernel.logTime() + nanos).build());
        finishWork();
    }

    /** Runs a garbage collection to its end. */
    void collect() {
        apply("collect { rows_an_entry: 100 }");
    }

    /** Applies a request in protobuf's text format, which must succeed. Returns its revision. */
    long request(long user, String request) {
        Outcome outcome = apply("request { id: " + entries.size() + " user: " + user + " " + request + " }").stream()
                .flatMap(applied -> applied.requests().stream())
                .findFirst()
                .orElseThrow()
                .outcome();
        assertThat(outcome.hasDone()).as("%s: %s", request, outcome).isTrue();
        return outcome.getDone().getRevision();
    }

    /** Applies an item in protobuf's text format, and the entries that continue its work. */
    private List<ApplyResult> apply(String item) {
        List<ApplyResult> results = new ArrayList<>();
        try {
            results.add(append(
                    emptyEntry().addItems(TextFormat.parse(item, LogItem.class)).build()));
        } catch (TextFormat.ParseException e) {
            throw new AssertionError(item, e);
        }
        results.addAll(finishWork());
        return results;
    }

    private List<ApplyResult> finishWork() {
        List<ApplyResult> results = new ArrayList<>();
        while (kernel.earliestTimer() <= kernel.logTime()) {
            assertThat(results).as("entries until no work is left").hasSizeLessThan(LONGEST);
            results.add(append(emptyEntry().build()));
        }
        return results;
    }

    private static LogEntry.Builder emptyEntry() {
        return LogEntry.newBuilder().setVersion(ClusterVersions.LATEST).setWork(WORK);
    }

    private ApplyResult append(LogEntry entry) {
        entries.add(entry);
        return kernel.apply(entries.size(), TERM, entry, ApplyListener.NONE);
    }
}
