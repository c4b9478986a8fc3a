// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.core;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.ObjectId;
import io.holdfast.statemachine.access.Policy;
import io.holdfast.statemachine.rows.ObjectRow;
import io.holdfast.statemachine.rows.WaiterRow;
import io.holdfast.statemachine.store.KeyLocks;
import io.holdfast.statemachine.store.Rows;
import io.holdfast.statemachine.store.Tables;
import java.util.List;
import java.util.function.Supplier;

/**
 * Fires the timers that are due, in the order of their deadlines. If an entry has too little work for all of them,
 * the users also take turns, so that the number of one user's timers does not decide how late those of another are.
 */
final class DueTimers {
    private final ApplyContext context;
    private final Rows rows;
    private final Timers timers;

    DueTimers(ApplyContext context) {
        this.context = context;
        this.rows = context.rows();
        this.timers = context.timers();
    }

    /** Does this entry's share. */
    void fire() {
        context.limitWork(context.budget().timers());
        Policy policy = context.access().policy();
        if (!fireInOrder(timers::due) && policy.isEnabled() && context.version() >= ClusterVersions.FAIR_TIMERS) {
            context.limitWork(rows.work() + context.budget().turnsOfTimers());
            takeTurns(policy);
        }
    }

    /** Gives each user at most one turn. The next entry continues with the next user. */
    private void takeTurns(Policy policy) {
        int left = policy.rules().getUsersCount();
        do {
            long user = policy.userAfter(context.meta().getTimersUser());
            context.meta().setTimersUser(user);
            fireInOrder(() -> timers.dueOf(user));
        } while (--left > 0 && context.mayContinue());
    }

    /** Fires one timer, and further ones as long as there is work left. Returns whether none is left. */
    private boolean fireInOrder(Supplier<List<Timers.Due>> next) {
        boolean fired = false;
        for (var due = next.get(); !due.isEmpty(); due = next.get()) {
            for (Timers.Due timer : due) {
                if (fired && !context.mayContinue()) {
                    return false;
                }
                if (timers.isArmed(timer)) { // a timer that fired before may have disarmed it
                    fire(timer);
                    fired = true;
                }
            }
        }
        return true;
    }

    private void fire(Timers.Due timer) {
        context.nextRevision();
        rows.actFor(timer.user());
        String task = "timer of " + timer.object() + " with ticket " + timer.ticket();
        if (!context.attempt(task, () -> expire(timer))) {
            timers.disarm(timer.deadline(), timer.object(), timer.ticket());
            if (timer.ticket() == ObjectExpiry.TICKET) {
                context.objects().expiry().clearDeadline(timer.object());
            } else if (timer.ticket() != 0) {
                context.waiters().clearTimeout(timer.object(), timer.ticket());
            }
        }
        context.events().seal();
        rows.actFor(0);
    }

    private void expire(Timers.Due timer) {
        ObjectId object = timer.object();
        if (timer.ticket() == 0) {
            timers.disarm(timer.deadline(), object, 0);
            ObjectRow home = ObjectRegistry.findHome(rows, object);
            if (home != null) {
                context.machine(home.getKind()).onTimer(context, object);
            } else if (KeyLocks.find(rows, object.value()) == null) { // a sweep removes the keys of a deleted table
                throw new IllegalStateException("the deleted " + object + " has a timer");
            }
        } else if (timer.ticket() == ObjectExpiry.TICKET) {
            context.objects().expiry().onTimer(object);
        } else {
            WaiterRow waiter = rows.get(Tables.WAITERS, Waiter.key(object, timer.ticket()));
            if (waiter != null) {
                context.waiters().end(new Waiter(object, timer.ticket(), waiter), Waiter.End.TIMED_OUT);
            } else {
                expirePart(timer);
            }
        }
    }

    private void expirePart(Timers.Due timer) {
        timers.disarm(timer.deadline(), timer.object(), timer.ticket());
        ObjectRow object = ObjectRegistry.find(rows, timer.object());
        if (object != null) { // otherwise a sweep removes the part
            context.machine(object.getKind()).onTimer(context, timer.object(), timer.ticket());
        }
    }
}
