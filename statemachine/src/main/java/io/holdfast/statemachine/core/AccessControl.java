// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.core;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.SessionId;
import io.holdfast.protocol.v1.AccessChange;
import io.holdfast.protocol.v1.AccessRules;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Right;
import io.holdfast.statemachine.access.Call;
import io.holdfast.statemachine.access.Caller;
import io.holdfast.statemachine.access.CommandCheck;
import io.holdfast.statemachine.access.CommandSharer;
import io.holdfast.statemachine.access.DeadLetterSharer;
import io.holdfast.statemachine.access.InvalidChangeException;
import io.holdfast.statemachine.access.KnownRights;
import io.holdfast.statemachine.access.ObjectRights;
import io.holdfast.statemachine.access.Policy;
import io.holdfast.statemachine.access.RulesEditor;
import io.holdfast.statemachine.access.Sharer;
import io.holdfast.statemachine.rows.Basis;
import io.holdfast.statemachine.rows.HandleRow;
import io.holdfast.statemachine.rows.ObjectRow;
import io.holdfast.statemachine.rows.ParkedRow;
import io.holdfast.statemachine.rows.QueueRow;
import io.holdfast.statemachine.rows.RevocationRow;
import io.holdfast.statemachine.rows.SessionRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Enforces the access rules while entries are applied, and applies their changes.
 *
 * <p>A change that takes rights away begins a <i>revocation</i>: a search for waits that have lost their right. It may
 * take several entries. Meanwhile, each wait is checked before it receives a lock, permits or items.
 */
public final class AccessControl {
    /** Waits that are read at once. */
    private static final int CHUNK_ROWS = 64;

    private final ApplyContext context;
    private volatile Policy policy = Policy.OPEN;
    private volatile boolean revoking;

    /** Origin of the command that is being applied; null between commands. */
    private @Nullable Caller caller;

    /** Object in which that command stores references; 0 between commands. */
    private long container;

    private Sharer sharer = Sharer.UNCONDITIONAL;

    /** Rights that were checked since the last {@link #settle}. The budget of an entry bounds their number. */
    private final Map<Caller, ObjectRights> checked = new LinkedHashMap<>();

    AccessControl(ApplyContext context) {
        this.context = context;
    }

    /** Continues from the state in the store. */
    void load() {
        AccessRules rules = context.rows().get(Tables.ACCESS, Tables.ACCESS.key());
        if (rules != null) {
            policy = new Policy(rules);
            revoking = context.rows().get(Tables.REVOCATION, Tables.REVOCATION.key()) != null;
        }
    }

    /** Returns the current rules. Any thread may call this. */
    Policy policy() {
        return policy;
    }

    /** Returns whether a revocation runs. Any thread may call this. */
    boolean isRevoking() {
        return revoking;
    }

    // Commands.

    /** Begins a command at its revision. Returns why the caller may not send it; null if it may. */
    @Nullable
    CommandOutcome begin(Caller from, Command command, Call<?, ?> call) {
        caller = from;
        if (context.version() >= ClusterVersions.ACCESS_CONTROL) {
            container = command.hasOpen() || command.hasCreate() ? context.revision() : call.firstObject();
        }
        sharer = recordsBases() ? new CommandSharer(rights(from), command, container) : Sharer.UNCONDITIONAL;
        Refusal refusal = policy.isEnabled() ? new CommandCheck(rights(from)).refusal(command, call) : null;
        return refusal == null ? null : new CommandOutcome.Refused(refusal);
    }

    /** Begins a step of the current command in the same way. */
    @Nullable
    CommandOutcome beginStep(Command step, Call<?, ?> call) {
        checked.values().forEach(rights -> rights.known().forgetFailures());
        return begin(Objects.requireNonNull(caller), step, call);
    }

    void end() {
        settle();
        caller = null;
        container = 0;
        sharer = Sharer.UNCONDITIONAL;
    }

    /**
     * Counts the work of the checks so far, and forgets their results. The work of a command counts after it, so that
     * the number of a user's grants cannot make a transaction exceed its limit.
     */
    void settle() {
        if (!checked.isEmpty()) {
            checked.values()
                    .forEach(rights -> context.rows().spend(rights.known().work()));
            checked.clear();
        }
    }

    private boolean recordsBases() {
        return policy.isEnabled() && context.version() >= ClusterVersions.REVOCABLE_SHARES;
    }

    /** Returns why the current command may not store a reference to the object; null if it may. */
    @Nullable
    Refusal referenceRefusal(ObjectId object) {
        Caller from = caller;
        return from == null || !policy.isEnabled() ? null : rights(from).referenceRefusal(object.value());
    }

    /** Records in the row of an object that the current command stores a reference to it. */
    void stored(ObjectId object, ObjectRow.Builder row) {
        Caller from = caller;
        if (container != 0) {
            ObjectRights.addContainer(
                    object.value(),
                    row,
                    container,
                    sharer,
                    () -> from != null && rights(from).allows(Right.RIGHT_MANAGE, object.value()));
        }
    }

    /** Returns the row for a new handle of a session. */
    HandleRow newHandle(SessionId session, ObjectId object) {
        return recordsBases() ? rights(session).newHandle(object.value()) : HandleRow.getDefaultInstance();
    }

    /** Returns why a session may not retain a handle to the object; null if it may. */
    @Nullable
    Refusal retainRefusal(SessionId session, ObjectId object) {
        return policy.isEnabled() ? rights(session).referenceRefusal(object.value()) : null;
    }

    /** Returns the row for a handle that a session retains. */
    HandleRow retainedHandle(SessionId session, ObjectId object) {
        List<Basis> bases = recordsBases() ? rights(session).basesToRetain(object.value()) : List.of();
        return HandleRow.newBuilder().setRetained(true).addAllBases(bases).build();
    }

    /** Returns the bases on which the current command connects a new queue to its dead-letter queue. */
    public List<Basis> deadLetterBases(long deadLetter) {
        return deadLetter != 0 && sharer instanceof CommandSharer command
                ? command.ofDeadLetters(deadLetter)
                : List.of();
    }

    /** Returns the sharer for dead letters that a session returns; null if they may not move. */
    public @Nullable Sharer deadLetterSharer(SessionId consumer, ObjectId queue, QueueRow row) {
        return recordsBases() ? DeadLetterSharer.of(rights(consumer), queue.value(), row) : Sharer.UNCONDITIONAL;
    }

    /** Runs an action that stores references in another object than that of the current command. */
    public void storeIn(ObjectId other, Sharer ofOther, Runnable action) {
        long before = container;
        Sharer sharerBefore = sharer;
        sharer = ofOther;
        container = context.version() >= ClusterVersions.ACCESS_CONTROL ? other.value() : 0;
        try {
            action.run();
        } finally {
            container = before;
            sharer = sharerBefore;
        }
    }

    /** Returns the rights of a session, which may be ending. */
    private ObjectRights rights(SessionId session) {
        SessionRow row = context.rows().get(Tables.SESSIONS, Sessions.key(session));
        return rights(new Caller(row == null ? 0 : row.getUser(), session.value()));
    }

    private ObjectRights rights(Caller from) {
        if (!policy.isEnabled() || context.version() < ClusterVersions.SINGLE_CHECKS) {
            return new ObjectRights(policy, context.rows(), from);
        }
        return checked.computeIfAbsent(
                from, absent -> new ObjectRights(policy, context.rows(), from, new KnownRights(policy, true)));
    }

    // Changes.

    /** Applies a change at its revision, or refuses it. A revocation begins with {@link #resume}. */
    CommandOutcome change(long user, AccessChange change) {
        if (!policy.isAdmin(user)) {
            return new CommandOutcome.Refused(policy.denial(user, Right.RIGHT_ADMIN, "the cluster"));
        }
        Policy next;
        try {
            next = new Policy(RulesEditor.apply(policy, change, context.revision()));
        } catch (InvalidChangeException e) {
            return CommandOutcome.refused(RefusalCode.INVALID_ARGUMENT, String.valueOf(e.getMessage()));
        }
        context.rows().upsert(Tables.ACCESS, Tables.ACCESS.key(), next.rules());
        if (next.isEnabled() && RulesEditor.mayRevoke(change)) {
            continueFrom(Tables.PARKED.key());
            revoking = true;
        }
        settle();
        policy = next; // must be last: a rollback of the rows does not restore it
        return CommandOutcome.acknowledged();
    }

    // Waits.

    /** Returns why a wait must not be granted during a revocation; null if it may be granted. */
    public @Nullable CommandOutcome grantRefusal(Waiter waiter) {
        return revoking && hasLostRight(waiter) ? lostRight() : null;
    }

    static CommandOutcome lostRight() {
        return new CommandOutcome.Refused(Refusal.newBuilder()
                .setCode(RefusalCode.PERMISSION_DENIED)
                .setWaited(true)
                .setDetail("The user has lost the right 'write' to the object while this command waited for it.")
                .build());
    }

    private boolean hasLostRight(Waiter waiter) {
        SessionRow session = Sessions.find(context.rows(), waiter.session());
        return session != null
                && rights(new Caller(session.getUser(), waiter.session().value()))
                                .refusal(Right.RIGHT_WRITE, waiter.object().value())
                        != null;
    }

    /** Continues a revocation, as long as there is work left. */
    void resume() {
        if (!revoking) {
            return;
        }
        Key from = Key.of(context.rows()
                .require(Tables.REVOCATION, Tables.REVOCATION.key())
                .getFrom());
        Key next = endWaits(from);
        if (next == null) {
            context.rows().delete(Tables.REVOCATION, Tables.REVOCATION.key());
            revoking = false;
        } else {
            continueFrom(next);
        }
    }

    private void continueFrom(Key parked) {
        RevocationRow row =
                RevocationRow.newBuilder().setFrom(parked.toByteString()).build();
        context.rows().upsert(Tables.REVOCATION, Tables.REVOCATION.key(), row);
    }

    /** Returns the key to continue from; null if no wait is left. */
    private @Nullable Key endWaits(Key from) {
        Key next = from;
        while (true) {
            List<View.Row<ParkedRow>> rows =
                    context.rows().scan(Tables.PARKED, next, Tables.PARKED.key().afterPrefix(), CHUNK_ROWS);
            if (rows.isEmpty()) {
                return null;
            }
            for (View.Row<ParkedRow> row : rows) {
                context.attempt("check the right of the wait " + row.key(), () -> endIfDenied(row.key()));
                settle();
                next = row.key().next();
                if (!context.mayContinue()) {
                    return next;
                }
            }
        }
    }

    private void endIfDenied(Key parked) {
        Waiter waiter = context.waiters().find(new SessionId(parked.number(0)), parked.number(1));
        if (waiter != null && hasLostRight(waiter)) { // null if the end of another wait has completed it
            context.nextRevision();
            context.waiters().end(waiter, Waiter.End.DENIED);
        }
    }
}
