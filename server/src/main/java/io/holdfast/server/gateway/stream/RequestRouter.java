// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.stream;

import io.holdfast.protocol.Limits;
import io.holdfast.protocol.SessionId;
import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.Request;
import io.holdfast.protocol.v1.Result;
import io.holdfast.server.gateway.admission.Admission;
import io.holdfast.server.gateway.admission.Permissions;
import io.holdfast.server.gateway.admission.RemovalAudit;
import io.holdfast.server.gateway.admission.RequestRate;
import io.holdfast.server.gateway.log.Batcher;
import io.holdfast.server.gateway.log.GatewayRequest;
import io.holdfast.server.gateway.log.OutcomeLookup;
import io.holdfast.server.gateway.log.SlowQueries;
import io.holdfast.server.gateway.log.WindowShare;
import io.holdfast.statemachine.access.Call;
import io.holdfast.statemachine.core.ReadContext;
import io.holdfast.statemachine.log.LogItem;
import io.holdfast.statemachine.log.SessionCommand;
import io.holdfast.statemachine.log.SessionMode;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Routes the requests of one stream. A request that needs a position in the log goes to the {@link Batcher}; a query of
 * an open cursor goes to {@link OpenCursors}.
 *
 * <p>Safe for any thread. The {@link RequestWindow} of the stream passes on its requests one at a time, in order.
 */
final class RequestRouter implements RequestWindow.Target {
    private final SessionStream stream;
    private final Admission admission;
    private final Permissions permissions;
    private final Batcher batcher;
    private final OpenCursors cursors;
    private final ResultDelivery delivery;

    RequestRouter(
            SessionStream stream,
            Admission admission,
            Permissions permissions,
            Batcher batcher,
            OpenCursors cursors,
            ResultDelivery delivery) {
        this.stream = stream;
        this.permissions = permissions;
        this.admission = admission;
        this.batcher = batcher;
        this.cursors = cursors;
        this.delivery = delivery;
    }

    /** Returns the session of the stream. A stream accepts no request before it has one. */
    private SessionId session() {
        return Objects.requireNonNull(stream.session());
    }

    @Override
    public void closeSession(WindowShare share) {
        batcher.add(GatewayRequest.Append.of(LogItems.close(session()), share));
    }

    @Override
    public void forward(Request request, Call<?, ?> call, int bytes, WindowShare share) {
        SessionId session = session();
        RequestRate rate = stream.rate();
        Refusal tooMany = rate == null ? null : rate.count(isExempt(request, call), System.nanoTime());
        switch (request.getRequestCase()) {
            case COMMAND -> {
                stream.times.begin(request.getCommand());
                command(session, admit(request.getCommand(), call, tooMany), call, share);
            }
            case RECALL -> {
                long sequence = request.getRecall().getSequence();
                batcher.add(
                        new GatewayRequest.StateRead(context -> recall(session, sequence, context), session, share));
            }
            case QUERY -> query(request.getQuery(), call, tooMany, bytes, share);
            case ACKNOWLEDGE -> acknowledge(session, request.getAcknowledge().getSequencesList(), share);
            case REQUEST_NOT_SET ->
                stream.refuse(
                        "This version of the server does not support a request. Use a client of a matching release.",
                        false);
        }
    }

    @Override
    public boolean hasRoom() {
        return batcher.hasRoom(session());
    }

    @Override
    public long unsentBytes() {
        return stream.unsentBytes();
    }

    @Override
    public long user() {
        return stream.identity.caller().user();
    }

    @Override
    public boolean isValid() {
        return stream.identity.isValid(permissions.policy());
    }

    @Override
    public void failed(RuntimeException failure) {
        stream.failed(failure);
    }

    @Override
    public boolean endForResend() {
        if (stream.identity.mode() != SessionMode.STREAM) {
            return false;
        }
        RequestRate rate = stream.rate();
        if (rate != null) {
            rate.refill(); // the commands have been counted already
        }
        stream.refuse(
                "The commands of this session would delay all others by more than " + Overruns.MOST_ENTRIES
                        + " log entries (" + Overruns.LIMIT + "). Connect again, and send all commands without an"
                        + " outcome in order.",
                true);
        return true;
    }

    /** Returns whether a request frees something, or only repeats a result, so that no rate may refuse it. */
    private static boolean isExempt(Request request, Call<?, ?> call) {
        return request.hasCommand()
                ? call.mayGiveBack()
                : !request.hasQuery() || request.getQuery().hasCloseCursor();
    }

    /** Returns the command for the log: the command itself, or its refusal. */
    private Command admit(Command command, Call<?, ?> call, @Nullable Refusal tooMany) {
        Refusal refusal = tooMany != null
                ? tooMany
                : permissions.refusal(stream.identity.caller().user(), command, call);
        return refusal == null ? admission.admit(command) : admission.refuse(command, refusal);
    }

    private void command(SessionId session, Command command, Call<?, ?> call, WindowShare share) {
        SessionCommand admitted = SessionCommand.newBuilder()
                .setSession(session.value())
                .setCommand(command)
                .setLowDisk(admission.lowDisk())
                .build();
        GatewayRequest.Append append = GatewayRequest.Append.of(
                LogItem.newBuilder().setCommand(admitted).build(), share, call);
        RemovalAudit.Removal removal =
                permissions.beginRemoval(stream.identity.loginOf(command.getSequence()), command);
        if (removal == null) {
            batcher.add(append);
        } else {
            batcher.addLazily(append); // so that the read rarely needs a batch of its own
            batcher.add(removal.readAfter(session, command.getSequence(), share.window()::isWithdrawn));
        }
    }

    private void query(Query query, Call<?, ?> call, @Nullable Refusal tooMany, int bytes, WindowShare share) {
        if (tooMany != null) {
            admission.count(tooMany);
            stream.add(query.getId(), Answer.newBuilder().setRefused(tooMany).build());
            stream.flush();
            share.release();
        } else if (query.hasOpenCursor()) {
            batcher.add(new StreamRequest.CursorRequest(query.getId(), stream, bytes, share));
        } else if (query.getCursor() != 0 || query.hasCloseCursor()) {
            cursors.query(stream, query, share);
        } else {
            stream.times.begin(query);
            boolean isSlow = SlowQueries.contains(query, call);
            batcher.add(new StreamRequest.QueryRequest(query, stream, bytes, share, isSlow));
        }
    }

    /** Adds acknowledgements to the next entry. They cause no entry of their own. */
    private void acknowledge(SessionId session, List<Long> sequences, WindowShare share) {
        if (sequences.isEmpty() || sequences.size() > Limits.ACKNOWLEDGED_PER_COMMAND) {
            share.release();
            stream.refuse(
                    "A request must acknowledge 1 to " + Limits.ACKNOWLEDGED_PER_COMMAND + " outcomes, not "
                            + sequences.size() + ".",
                    false);
            return;
        }
        batcher.addLazily(GatewayRequest.Append.of(LogItems.acknowledge(session, sequences), share));
    }

    /**
     * Delivers the outcome of an earlier command, if there is one. The thread that applies entries calls this method.
     */
    private void recall(SessionId session, long sequence, ReadContext context) {
        Result result = OutcomeLookup.find(context.view(), session, sequence);
        if (result != null) {
            delivery.recalled(stream, result);
        }
    }
}
