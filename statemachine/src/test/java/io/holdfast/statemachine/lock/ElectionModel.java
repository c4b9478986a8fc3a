// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.lock;

import static io.holdfast.statemachine.world.Violation.unless;

import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.ElectionAnswer;
import io.holdfast.protocol.v1.ElectionCampaign;
import io.holdfast.protocol.v1.ElectionCommand;
import io.holdfast.protocol.v1.ElectionInspection;
import io.holdfast.protocol.v1.ElectionProclaim;
import io.holdfast.protocol.v1.InspectQuery;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.LockAcquired;
import io.holdfast.protocol.v1.LockForced;
import io.holdfast.protocol.v1.LockReply;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.rows.LockRow;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import io.holdfast.statemachine.world.CommonReplies;
import io.holdfast.statemachine.world.Invariant;
import io.holdfast.statemachine.world.ModelWait;
import io.holdfast.statemachine.world.ObjectModel;
import io.holdfast.statemachine.world.SeededRandom;
import io.holdfast.statemachine.world.WaitQueueRows;
import io.holdfast.statemachine.world.WorldModel;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Model of an Election. Its queue has the candidates and the leader's wait for the end of its term. */
final class ElectionModel extends ObjectModel {
    private final Map<ModelWait, Value> candidates = new LinkedHashMap<>();
    /** The current term; null if there is no leader. */
    private @Nullable ElectionAnswer term;

    private @Nullable ModelWait termWait;
    private long since;
    /** End of the lock delay; 0 if there is none. */
    private long closedUntil;

    ElectionModel(long id, Parameters parameters) {
        super(id, Kind.KIND_ELECTION, parameters);
    }

    @Override
    public Command.@Nullable Builder duty(SeededRandom random, long session, WorldModel world) {
        if (term == null || term.getSession() != session) {
            return null;
        }
        return switch (random.below(3)) {
            case 0 -> ElectionDsl.awaitEnd(id, term.getToken());
            case 1 -> ElectionDsl.proclaim(id, term.getToken(), ElectionGenerator.value(random));
            default -> ElectionDsl.resign(id, term.getToken());
        };
    }

    @Override
    public void apply(WorldModel world, Command command) {
        if (command.hasLock()) {
            depose(world);
            return;
        }
        ElectionCommand it = command.getElection();
        switch (it.getOperationCase()) {
            case CAMPAIGN -> campaign(world, command.getSequence(), it.getCampaign());
            case PROCLAIM -> proclaim(world, it.getProclaim());
            case RESIGN -> resign(world, it.getResign().getToken());
            case AWAIT_END -> awaitEnd(world, it.getAwaitEnd().getToken());
            case OPERATION_NOT_SET -> world.refused(RefusalCode.UNSUPPORTED);
        }
    }

    /** Expects the refusal of a value, and returns whether there is one. */
    private static boolean refuses(WorldModel world, Value value) {
        if (value.getSerializedSize() > 4_096) {
            world.refused(RefusalCode.TOO_LARGE);
        } else if (!value.hasText() && !value.hasInteger()) {
            world.refused(RefusalCode.INVALID_ARGUMENT);
        } else {
            return false;
        }
        return true;
    }

    private void campaign(WorldModel world, long sequence, ElectionCampaign campaign) {
        if (refuses(world, campaign.getValue())) {
            return;
        }
        Long timeout = campaign.hasTimeoutNanos() ? campaign.getTimeoutNanos() : null;
        if (term == null && closedUntil == 0 && candidates.isEmpty()) {
            elect(world, Invariant.SEMANTICS, world.session(), sequence, campaign.getValue());
        } else if (timeout != null && timeout == 0) {
            world.timedOut();
        } else {
            candidates.put(world.park(this, 0, timeout), campaign.getValue());
        }
    }

    private void elect(WorldModel world, Invariant invariant, long session, long sequence, Value value) {
        long token = world.granted(invariant, id, session, sequence, was -> {
            long ticket = Math.min(was.getLock().getAcquired().getTicket(), was.getRevision());
            LockAcquired.Builder won = LockAcquired.newBuilder()
                    .setToken(was.getRevision())
                    .setHoldCount(1)
                    .setTicket(ticket);
            return Reply.newBuilder().setLock(LockReply.newBuilder().setAcquired(won));
        });
        term = ElectionAnswer.newBuilder()
                .setToken(token)
                .setSession(session)
                .setValue(value)
                .build();
        since = world.now();
        world.hold(session, id);
    }

    private boolean leads(WorldModel world, long token) {
        return term != null && term.getSession() == world.session() && term.getToken() == token;
    }

    private void proclaim(WorldModel world, ElectionProclaim proclaim) {
        if (refuses(world, proclaim.getValue())) {
            return;
        }
        if (leads(world, proclaim.getToken())) {
            term = term.toBuilder().setValue(proclaim.getValue()).build();
            world.acknowledged();
        } else {
            world.refused(RefusalCode.STALE_TOKEN);
        }
    }

    private void resign(WorldModel world, long token) {
        boolean leads = leads(world, token);
        if (leads) {
            endTerm(world);
            serve(world);
        }
        world.decided(leads);
    }

    private void awaitEnd(WorldModel world, long token) {
        if (!leads(world, token)) {
            world.acknowledged();
        } else if (termWait != null) {
            world.refused(RefusalCode.INVALID_ARGUMENT);
        } else {
            termWait = world.park(this, 0, null);
        }
    }

    private void depose(WorldModel world) {
        LockForced.Builder forced = LockForced.newBuilder();
        if (term != null) {
            forced.setWasHeld(true).setToken(term.getToken()).setHolder(WaitQueueRows.owner(term.getSession(), 0));
        }
        destroy(world);
        serve(world);
        world.done(Reply.newBuilder().setLock(LockReply.newBuilder().setForced(forced)));
    }

    private void endTerm(WorldModel world) {
        if (termWait != null) {
            world.unpark(termWait);
            world.done(
                    Invariant.NO_LOST_WAKE_UP, termWait.session(), termWait.sequence(), CommonReplies.acknowledged());
            termWait = null;
        }
        if (term != null) {
            world.drop(term.getSession(), id);
            world.released(id);
            term = null;
        }
    }

    @Override
    public boolean isUnserved(WorldModel world) {
        return !queue.isEmpty() && term == null && closedUntil == 0;
    }

    @Override
    public void serve(WorldModel world) {
        while (isUnserved(world)) {
            ModelWait first = queue.get(0);
            boolean stale = world.isStale(first);
            if (!world.isServed(first, outcome -> outcome.hasRefused() == stale)) {
                return;
            }
            Value value = candidates.remove(first);
            if (world.isSessionEnding(first.session())) {
                world.unpark(first);
            } else if (stale) {
                world.refusedAsStale(first);
            } else {
                world.unpark(first);
                elect(world, Invariant.NO_LOST_WAKE_UP, first.session(), first.sequence(), value);
            }
        }
    }

    @Override
    public void waitEnded(WorldModel world, ModelWait wait) {
        candidates.remove(wait);
        termWait = wait.equals(termWait) ? null : termWait;
    }

    @Override
    public void sessionEnds(WorldModel world, long session, boolean expired) {
        endTerm(world);
        long delay = parameters.getElection().getLockDelayNanos();
        if (expired && delay > 0) {
            closedUntil = world.now() + delay;
            world.arm(closedUntil, this);
        }
        serve(world);
    }

    @Override
    public void onTimer(WorldModel world) {
        closedUntil = 0;
        serve(world);
    }

    @Override
    public void destroy(WorldModel world) {
        if (closedUntil != 0) {
            world.disarm(closedUntil, this);
            closedUntil = 0;
        }
        endTerm(world);
    }

    @Override
    public void check(View view, WorldModel world) {
        LockRow row = view.require(Tables.LOCKS, Tables.LOCKS.key(id));
        ElectionAnswer right = term == null ? ElectionAnswer.getDefaultInstance() : term;
        unless(
                row.getToken() == right.getToken()
                        && row.getSession() == right.getSession()
                        && row.getProclaimed().equals(right.getValue())
                        && row.getClosedUntil() == closedUntil,
                Invariant.SEMANTICS,
                "election %s: %s, not %s",
                id,
                row,
                term);
        WaitQueueRows.check(view, this, row.getWaiters(), List.copyOf(candidates.keySet()), world);
        WaitQueueRows.check(view, this, row.getTermWait(), termWait == null ? List.of() : List.of(termWait), world);
        WaitQueueRows.checkCount(view, this);
    }

    @Override
    public Object watched() {
        return term == null ? List.of() : List.of(term.getToken(), term.getSession());
    }

    @Override
    public void checkGone(View view) {
        unless(view.get(Tables.LOCKS, Tables.LOCKS.key(id)) == null, Invariant.NOTHING_LEFT, "election %s", id);
    }

    @Override
    public Query.Builder question(SeededRandom random) {
        return random.oneIn(2)
                ? ElectionDsl.leader(id)
                : Query.newBuilder().setInspect(InspectQuery.newBuilder().setObject(id));
    }

    @Override
    public void checkAnswer(Query query, Answer answer, WorldModel world) {
        boolean isRight = query.hasInspect()
                ? answer.getInspection().getElection().equals(inspection(world))
                : answer.hasElection()
                        && answer.getElection().equals(term == null ? ElectionAnswer.getDefaultInstance() : term);
        unless(isRight, Invariant.SEMANTICS, "election %s with the term %s answers %s", id, term, answer);
    }

    private ElectionInspection inspection(WorldModel world) {
        ElectionInspection.Builder right = ElectionInspection.newBuilder()
                .setClosedNanos(closedUntil == 0 ? 0 : closedUntil - world.now())
                .setWaiters(WaitQueueRows.inspection(List.copyOf(candidates.keySet()), world));
        if (term != null) {
            right.setHeld(true)
                    .setHolder(WaitQueueRows.owner(term.getSession(), 0))
                    .setValue(term.getValue())
                    .setToken(term.getToken())
                    .setHeldNanos(world.now() - since);
        }
        return right.build();
    }
}
