// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import com.google.protobuf.TextFormat;
import io.holdfast.chaos.cluster.RawSession;
import io.holdfast.client.errors.SessionLostException;
import io.holdfast.client.object.SharedObject;
import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Outcome;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Request;
import io.holdfast.protocol.v1.Result;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Second session of a trial, which sends requests in the text format of protobuf, one at a time. It does not resume, so
 * a fault that reaches it ends the trial.
 */
final class Wire implements AutoCloseable {

    private static final Set<RefusalCode> FAULTS =
            Set.of(RefusalCode.SESSION_ENDED, RefusalCode.RESOURCE_EXHAUSTED, RefusalCode.CURSOR_LOST);

    private final RawSession session;
    private final Duration patience;
    private long sequence;
    private long queries;

    Wire(Trial trial) {
        this(trial, RawSession.LONG_TTL);
    }

    Wire(Trial trial, Duration ttl) {
        Stage stage = trial.stage();
        patience = stage.patience().multipliedBy(5); // a missing result ends the trial
        session = RawSession.atLeader(stage.addresses(), ttl, stage.patience()).orElseThrow(Wire::lost);
    }

    /** Returns the text of a request to an object. */
    static String to(String kind, SharedObject object, String operation) {
        return kind + " { object: " + object.id() + " " + operation + " }";
    }

    Outcome command(String text) throws IOException {
        Command.Builder command =
                TextFormat.parse(text, Command.class).toBuilder().setSequence(++sequence);
        return send(sequence, Request.newBuilder().setCommand(command)).getOutcome();
    }

    Answer query(String text) throws IOException {
        Query.Builder query = TextFormat.parse(text, Query.class).toBuilder().setId(++queries);
        return send(queries, Request.newBuilder().setQuery(query)).getAnswer();
    }

    private Result send(long id, Request.Builder request) {
        CompletableFuture<Optional<Result>> result = new CompletableFuture<>();
        session.send(id, request, result::complete);
        return result.completeOnTimeout(Optional.empty(), patience.toMillis(), TimeUnit.MILLISECONDS)
                .join()
                .filter(each -> !FAULTS.contains(each.getOutcome().getRefused().getCode())
                        && !FAULTS.contains(each.getAnswer().getRefused().getCode()))
                .orElseThrow(Wire::lost);
    }

    private static SessionLostException lost() {
        return new SessionLostException("A fault has reached the second session of the trial.");
    }

    /** Breaks the connection, so that the session expires. */
    @Override
    public void close() {
        session.close();
    }
}
