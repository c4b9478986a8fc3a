// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.world;

import static io.holdfast.statemachine.world.Violation.unless;

import io.holdfast.protocol.v1.Outcome;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.statemachine.core.ApplyResult;
import io.holdfast.statemachine.core.ApplyResult.Completion;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Compares the outcomes of one entry with the expected ones, in order. */
final class OutcomeCheck {
    private final WorldModel world;
    private final List<Completion> completions;
    private final List<ApplyResult.Violation> violations;
    private final long revisionBefore;
    private final long revisionAfter;
    private int completed;
    private int violated;

    /** Receives the expected outcome while a step of a transaction is applied; null otherwise. */
    @Nullable
    StepOutcome step;

    /** Revision of the last expected reply. */
    long lastRevision;

    OutcomeCheck(WorldModel world, ApplyResult applied, long revisionBefore, long revisionAfter) {
        this.world = world;
        this.completions = applied.completions();
        this.violations = applied.violations();
        this.revisionBefore = revisionBefore;
        this.revisionAfter = revisionAfter;
    }

    /** Expects a reply, which may depend on the reply of the kernel, and returns its revision. */
    long done(Invariant invariant, long session, long sequence, Function<Reply, Reply.Builder> right) {
        boolean isOfStep = session == world.session && (sequence == 0 || sequence == world.sequence);
        if (step != null && !isOfStep) {
            // A step that deletes an election ends the leader's wait. No later step can see that.
            return step.isUndone ? 0 : expectDone(invariant, session, sequence, right);
        }
        lastRevision = step != null ? step.done(right) : expectDone(invariant, session, sequence, right);
        return lastRevision;
    }

    private long expectDone(Invariant invariant, long session, long sequence, Function<Reply, Reply.Builder> right) {
        Outcome outcome = expect(
                invariant, session, sequence, was -> was.hasDone() && isRight(was.getDone(), right), "as is right");
        return checkRevision(outcome.getDone().getRevision());
    }

    private static boolean isRight(Reply was, Function<Reply, Reply.Builder> right) {
        return was.equals(right.apply(was).setRevision(was.getRevision()).build());
    }

    /** Expects a refusal with that code. */
    void refused(Invariant invariant, long session, long sequence, RefusalCode code) {
        refused(invariant, session, sequence, code, refusal -> true);
    }

    /** Expects a refusal with that code and correct details. */
    void refused(Invariant invariant, long session, long sequence, RefusalCode code, Predicate<Refusal> right) {
        if (step != null) {
            step.refusal = code;
            return;
        }
        expect(
                invariant,
                session,
                sequence,
                was -> was.getRefused().getCode() == code && right.test(was.getRefused()),
                code);
    }

    /** Expects that the command has created an object, and returns its id. */
    long created(long session, long sequence) {
        Outcome outcome = expect(
                Invariant.SEMANTICS,
                session,
                sequence,
                was -> was.getDone().getOpened().getCreated(),
                "a new object");
        return outcome.getDone().getOpened().getObject();
    }

    /** Expects the first outcome of a resent command. */
    void again(long session, long sequence, Outcome first) {
        Outcome again = next(session, sequence);
        if (again == null) {
            throw missing(Invariant.EXACTLY_ONCE, session, sequence, "its first outcome again");
        }
        unless(
                again.equals(first),
                Invariant.EXACTLY_ONCE,
                "command %s of session %s got the outcome %s first, and now %s",
                sequence,
                session,
                first,
                again);
    }

    /** Expects that the command was skipped because the session violated the protocol. */
    void violation(long session) {
        unless(
                violated < violations.size()
                        && violations.get(violated).session().value() == session,
                Invariant.EXACTLY_ONCE,
                "a command of session %s arrived too early, and was not reported",
                session);
        violated++;
    }

    /** Returns the next outcome of the kernel; null if none is left. */
    @Nullable
    Completion peek() {
        return completed < completions.size() ? completions.get(completed) : null;
    }

    /** Returns the next outcome of a command that does not wait. Outcomes of waiters may come before it. */
    Outcome upcoming(long session, long sequence) {
        return completions.subList(completed, completions.size()).stream()
                .filter(each -> each.session().value() == session && each.sequence() == sequence)
                .findFirst()
                .orElseThrow(() -> missing(Invariant.ATOMIC, session, sequence, "the outcome of a transaction"))
                .outcome();
    }

    /** Returns a revision after all revisions so far. */
    long unusedRevision() {
        return revisionAfter + 1;
    }

    /** Returns the number of outcomes that were compared. */
    int position() {
        return completed;
    }

    /** Returns whether the next outcome belongs to that wait, and is correct. */
    boolean isNext(ModelWait wait, Predicate<Outcome> right) {
        Completion next = peek();
        return next != null
                && next.session().value() == wait.session()
                && next.sequence() == wait.sequence()
                && right.test(next.outcome());
    }

    /** Expects no further outcome. */
    void end() {
        if (completed < completions.size()) {
            throw unexpected(completions.get(completed), Invariant.EXACTLY_ONCE, "nothing more");
        }
        unless(violated == violations.size(), Invariant.EXACTLY_ONCE, "violations %s", violations);
    }

    /** Checks that the revision belongs to this entry. */
    long checkRevision(long revision) {
        unless(
                revision > revisionBefore && (revision <= revisionAfter || step != null),
                Invariant.SEMANTICS,
                "revision %s is not one of this entry",
                revision);
        return revision;
    }

    private Outcome expect(
            Invariant invariant, long session, long sequence, Predicate<Outcome> right, Object expected) {
        Outcome outcome = next(session, sequence);
        if (outcome == null) {
            throw missing(invariant, session, sequence, expected);
        }
        if (!right.test(outcome)) {
            throw new Violation(
                    wrong(invariant, outcome),
                    "command " + sequence + " of session " + session + " received " + outcome + ", not " + expected);
        }
        world.keep(session, sequence, outcome);
        return outcome;
    }

    /** Returns the next outcome if it belongs to that command; null otherwise. */
    private @Nullable Outcome next(long session, long sequence) {
        Completion next = peek();
        if (next == null || next.session().value() != session || next.sequence() != sequence) {
            return null;
        }
        completed++;
        return next.outcome();
    }

    /** Returns the invariant that a wrong outcome violates. */
    private Invariant wrong(Invariant invariant, Outcome outcome) {
        if (outcome.getRefused().getCode() == RefusalCode.INTERNAL) {
            return Invariant.NO_FAULT;
        }
        if (outcome.getRefused().getCode() == RefusalCode.DEADLOCK) {
            return Invariant.DEADLOCKS;
        }
        boolean isGranted = outcome.getDone().getLock().hasAcquired();
        if (isGranted && world.tokens.isHeld(world.commanded)) {
            return Invariant.ONE_OWNER;
        }
        boolean isWoken = isGranted || outcome.getDone().getCondition().hasWoken();
        return isWoken && invariant == Invariant.NO_LOST_WAKE_UP ? Invariant.SEMANTICS : invariant;
    }

    private Violation missing(Invariant invariant, long session, long sequence, Object expected) {
        String wanted = "command " + sequence + " of session " + session + " reported " + expected;
        return completed == completions.size()
                ? new Violation(invariant, "nothing, not " + wanted)
                : unexpected(completions.get(completed), invariant, wanted);
    }

    /** Returns the violation for an unexpected outcome. It may show the cause better than the missing one. */
    private Violation unexpected(Completion instead, Invariant otherwise, String wanted) {
        return new Violation(wrong(instead, otherwise), instead + ", not " + wanted);
    }

    /** Returns the invariant that an unexpected outcome violates. */
    private Invariant wrong(Completion unexpected, Invariant otherwise) {
        ModelSession own = world.sessions.get(unexpected.session().value());
        if (own == null || own.ending != null) {
            return Invariant.NOTHING_LEFT;
        }
        if (unexpected.outcome().getRefused().getCode() == RefusalCode.DEADLOCK) {
            return Invariant.DEADLOCKS;
        }
        ModelWait wait = own.waits.get(unexpected.sequence());
        if (wait == null) {
            Outcome first = own.kept.get(unexpected.sequence());
            return first != null && !first.equals(unexpected.outcome()) ? Invariant.EXACTLY_ONCE : otherwise;
        }
        Reply reply = unexpected.outcome().getDone();
        if (!reply.hasLock() && !reply.hasAcknowledged()) {
            return otherwise; // not a grant
        }
        if (world.firingTimers) {
            return Invariant.TIMERS;
        }
        ModelSession ended = world.sessions.get(world.ending);
        if (ended != null && ended.holdings.contains(wait.object())) {
            return Invariant.FIXED_ORDER;
        }
        if (world.tokens.isHeld(wait.object())) {
            return Invariant.ONE_OWNER;
        }
        // The first waiter was granted, but the grant was not correct.
        boolean isFirst = world.awaited(wait).queue.get(0).equals(wait);
        return isFirst ? Invariant.SEMANTICS : Invariant.FIFO;
    }
}
