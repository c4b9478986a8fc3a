// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.stream;

import io.holdfast.protocol.SessionId;
import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.Result;
import io.holdfast.server.gateway.log.Batcher;
import io.holdfast.server.gateway.log.LeaderLog;
import io.holdfast.server.gateway.log.LeaderTerm;
import io.holdfast.server.gateway.log.Leadership;
import io.holdfast.server.gateway.log.OperatorRequests;
import io.holdfast.server.gateway.log.OutcomeLookup;
import io.holdfast.statemachine.StateCursor;
import io.holdfast.statemachine.core.ApplyResult;
import io.holdfast.statemachine.core.QueryRefusals;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Delivers the results of log entries to the streams of the sessions: outcomes, answers, and the ends of sessions. It
 * adds the results of one entry to the next frames of the streams one by one, and sends the frames after the entry.
 *
 * <p>Only the listeners of batches call its methods, one at a time.
 */
final class ResultDelivery {
    final Overruns overruns;

    private final Leadership leadership;
    private final StreamRegistry streams;
    private final SessionHandshake handshake;
    private final OpenCursors cursors;
    private final OperatorRequests operators;
    private final Batcher batcher;
    private final FlowControl flow;
    private final GatewayMetrics metrics;
    /** Streams with results of the entry that is being applied. */
    private final List<SessionStream> toFlush = new ArrayList<>();

    private volatile Runnable afterEntry = () -> {};

    ResultDelivery(
            LeaderLog log,
            StreamRegistry streams,
            SessionHandshake handshake,
            OpenCursors cursors,
            FlowControl flow,
            GatewayMetrics metrics) {
        this.leadership = log.leadership();
        this.streams = streams;
        this.handshake = handshake;
        this.cursors = cursors;
        this.operators = log.operators();
        this.batcher = log.batcher();
        this.flow = flow;
        this.metrics = metrics;
        this.overruns = new Overruns(streams, batcher, metrics);
    }

    void afterEachEntry(Runnable action) {
        afterEntry = action;
    }

    private boolean isCurrent(SessionStream stream) {
        return stream.generation() == leadership.generation();
    }

    /** Adds the answer to a query. */
    void answered(SessionStream stream, long id, Answer answer) {
        stream.times.end(id, answer);
        if (isCurrent(stream) && stream.add(id, answer)) {
            toFlush.add(stream);
        }
    }

    /** Returns whether the other thread has room for {@link #answerLater}. */
    boolean canAnswerLater() {
        return cursors.hasRoom();
    }

    /**
     * Lets another thread answer queries from the cursor, and close it.
     *
     * @param isFirst whether these are the first deferred queries of their batch
     */
    void answerLater(StateCursor position, List<StreamRequest.QueryRequest> queries, boolean isFirst) {
        cursors.answerAll(
                position,
                queries.stream().filter(query -> isCurrent(query.stream())).toList(),
                isFirst);
    }

    /** Adds the result of a recall. */
    void recalled(SessionStream stream, Result result) {
        if (isCurrent(stream) && stream.add(result)) {
            toFlush.add(stream);
        }
    }

    /**
     * Opens the cursor that was requested last in the entry, which has been applied.
     *
     * @param isStateCurrent whether the state is that of the request's position in the log; if not, the client must
     *     request the cursor again
     */
    void openCursor(LeaderTerm term, StreamRequest.CursorRequest request, boolean isStateCurrent) {
        if (isCurrent(request.stream())) {
            Answer answer = isStateCurrent
                    ? cursors.open(request.stream(), term.kernel())
                    : QueryRefusals.cursorLost().build();
            answered(request.stream(), request.id(), answer);
        }
    }

    /** Notes that the entry has started these garbage collections, or has joined them to the one that runs. */
    void collecting(List<CompletableFuture<ApplyResult.CollectionResult>> results) {
        operators.collecting(results);
    }

    /** Sends the results of an entry, and lets the gateway continue with requests that waited for the entry. */
    void applied(LeaderTerm term, ApplyResult applied) {
        applied.opened().forEach(session -> handshake.opened(term, session));
        batcher.answering(applied.completions().size());
        applied.completions().forEach(this::completed);
        applied.parked().forEach(waiting -> parked(waiting.session(), waiting.sequence()));
        metrics.sessions(applied);
        applied.limitsReached().forEach(metrics.limits()::refused);
        flush();
        applied.violations().forEach(violation -> {
            SessionStream stream = streams.of(violation.session());
            if (stream != null) {
                stream.refuse(violation.detail(), true);
            }
        });
        applied.ended().forEach(ended -> ended(term, ended));
        if (!applied.requests().isEmpty()) { // before their answers, so that a revoked token has no stream by then
            handshake.endInvalid(term);
        }
        operators.applied(applied);
        batcher.entryApplied(applied.backlog() > 0, applied.isUnfinished());
        overruns.entryApplied(term, applied.backlog());
        afterEntry.run();
        flow.endSlowReaders();
        flow.resumeReading();
    }

    /** Sends the results of a batch that needed no entry. */
    void confirmed() {
        flush();
        flow.endSlowReaders();
        flow.resumeReading();
    }

    private void flush() {
        toFlush.forEach(SessionStream::flush);
        toFlush.clear();
    }

    private void completed(ApplyResult.Completion completion) {
        SessionStream stream = streams.of(completion.session());
        if (stream != null) {
            stream.times.end(completion.sequence(), completion.outcome());
        }
        if (stream != null && stream.add(completion.sequence(), completion.outcome())) {
            toFlush.add(stream);
        }
    }

    private void parked(SessionId session, long sequence) {
        SessionStream stream = streams.of(session);
        if (stream != null) {
            stream.times.parked(sequence);
        }
        if (stream != null && stream.add(OutcomeLookup.parked(sequence))) {
            toFlush.add(stream);
        }
    }

    private void ended(LeaderTerm term, ApplyResult.Ended ended) {
        term.leases().remove(ended.session());
        SessionStream stream = streams.sessionEnded(ended.session());
        if (stream != null) {
            stream.sessionEnded(ended.reason());
        }
        handshake.ended(ended.session());
    }

    /** Ends all streams, because some results of an entry could not be delivered. */
    void failed() {
        toFlush.clear();
        leadership.endStreams();
    }
}
