// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.admission;

import io.holdfast.protocol.SessionId;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Outcome;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.protocol.v1.Result;
import io.holdfast.server.access.Login;
import io.holdfast.server.audit.AuditEvent;
import io.holdfast.server.audit.AuditLog;
import io.holdfast.server.gateway.log.GatewayRequest;
import io.holdfast.server.gateway.log.OutcomeLookup;
import io.holdfast.statemachine.core.ReadContext;
import io.holdfast.statemachine.rows.SessionRow;
import io.holdfast.statemachine.store.Tables;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Records deletions and forced releases in the audit log when they are applied. It reads their outcomes from the state,
 * not from the stream, because a client could end its stream to avoid the record. Safe for any thread.
 */
public final class RemovalAudit {
    private final AuditLog audit;

    /** Commands that are not applied yet. The windows of the streams bound their number. */
    private final Set<Removal> pending = ConcurrentHashMap.newKeySet();

    /** Admitted command. Two commands with the same texts are not equal. */
    public final class Removal {
        private final Login login;
        private final String action;
        private final String detail;

        private Removal(Login login, String action, String detail) {
            this.login = login;
            this.action = action;
            this.detail = detail;
        }

        /**
         * Returns the request that must follow the command in its batch.
         *
         * @param isWithdrawn whether the leader has asked the client to send its commands again
         */
        public GatewayRequest.StateRead readAfter(SessionId session, long sequence, BooleanSupplier isWithdrawn) {
            Consumer<ReadContext> reader = context -> {
                SessionRow row = context.view().get(Tables.SESSIONS, Tables.SESSIONS.key(session.value()));
                if (isWithdrawn.getAsBoolean() && row != null && row.getLastSequence() < sequence) {
                    pending.remove(this); // the command was skipped
                }
                Result result = OutcomeLookup.find(context.view(), session, sequence);
                ended(result == null ? null : result.getOutcome());
            };
            return new GatewayRequest.StateRead(reader, session, null);
        }

        /** Records the command, unless it has had no effect. The outcome is null if it is not known. */
        void ended(@Nullable Outcome outcome) {
            if (!pending.remove(this)) {
                return;
            }
            if (outcome == null) {
                record(AuditEvent.Outcome.UNKNOWN, detail);
                return;
            }
            Reply reply = outcome.getDone();
            if (reply.getDecided()) {
                record(AuditEvent.Outcome.ACCEPTED, detail);
            }
            // The release of a free lock has an effect too, if that lock was closed.
            if (reply.getLock().hasForced()) {
                boolean wasHeld = reply.getLock().getForced().getWasHeld();
                record(AuditEvent.Outcome.ACCEPTED, wasHeld ? detail : detail + " (not held)");
            }
        }

        private void record(AuditEvent.Outcome outcome, String text) {
            audit.record(login.name(), login.address(), action, outcome, text);
        }
    }

    RemovalAudit(AuditLog audit) {
        this.audit = audit;
    }

    /** Returns the lock whose release a command forces; empty for other commands. */
    static OptionalLong forcedLock(Command command) {
        return command.getLock().hasForceRelease()
                ? OptionalLong.of(command.getLock().getObject())
                : OptionalLong.empty();
    }

    /** Returns the key of a command to a lock table, in brackets; empty for other commands. */
    static String keySuffix(Command command) {
        String key = command.getLock().getKey();
        return key.isEmpty() ? "" : "[" + key + "]";
    }

    /** Notes a command before it enters the log. */
    Removal begin(Login login, String action, String detail) {
        Removal removal = new Removal(login, action, detail);
        pending.add(removal);
        return removal;
    }

    /** Records the commands that are not applied yet as unknown. Another leader may apply them. */
    void abandon() {
        pending.forEach(removal -> removal.ended(null));
    }
}
