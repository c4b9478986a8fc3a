// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.stream;

import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Outcome;
import io.holdfast.protocol.v1.Query;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Measures the requests of one stream. Safe for any thread. */
final class RequestTimes {
    /** Maximum number of measured requests in flight, of each type. The window of a stream is normally smaller. */
    private static final int MAX_OPEN = Limits.COMMANDS_PER_SESSION;

    private record Begun(Enum<?> kind, long nanos) {}

    private final RequestMetrics metrics;
    private final Map<Long, Begun> commands = new ConcurrentHashMap<>();
    private final Map<Long, Begun> queries = new ConcurrentHashMap<>();

    RequestTimes(RequestMetrics metrics) {
        this.metrics = metrics;
    }

    void begin(Command command) {
        add(commands, command.getSequence(), command.getOperationCase());
    }

    void begin(Query query) {
        add(queries, query.getId(), query.getQuestionCase());
    }

    void end(long sequence, Outcome outcome) {
        metrics.countOutcome();
        RequestMetrics.End done =
                outcome.getDone().hasTimedOut() ? RequestMetrics.End.TIMED_OUT : RequestMetrics.End.DONE;
        record(commands.remove(sequence), outcome.hasRefused() ? metrics.refused(outcome.getRefused()) : done);
    }

    void end(long id, Answer answer) {
        metrics.countAnswer();
        record(
                queries.remove(id),
                answer.hasRefused() ? metrics.refused(answer.getRefused()) : RequestMetrics.End.DONE);
    }

    void parked(long sequence) {
        record(commands.remove(sequence), RequestMetrics.End.PARKED);
    }

    private static void add(Map<Long, Begun> open, long id, Enum<?> kind) {
        if (open.size() < MAX_OPEN) {
            open.put(id, new Begun(kind, System.nanoTime()));
        }
    }

    private void record(@Nullable Begun begun, RequestMetrics.End end) {
        if (begun != null) { // else it arrived on an earlier stream
            metrics.record(begun.kind(), end, System.nanoTime() - begun.nanos());
        }
    }
}
