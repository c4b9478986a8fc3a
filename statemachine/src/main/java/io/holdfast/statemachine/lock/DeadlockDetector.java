// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.lock;

import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.SessionId;
import io.holdfast.protocol.v1.DeadlockLink;
import io.holdfast.protocol.v1.Owner;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.statemachine.core.ApplyContext;
import io.holdfast.statemachine.core.CommandOutcome;
import io.holdfast.statemachine.core.Sessions;
import io.holdfast.statemachine.rows.LockRow;
import io.holdfast.statemachine.rows.OwnerWaitRow;
import io.holdfast.statemachine.rows.WaiterRow;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds cycles in the wait-for graph of owners. An owner (a session and a tag) waits for the holder of each lock that
 * it waits for. Only waits without a timeout count, and only for locks that nobody but the holder releases. A
 * lease releases a lock too.
 *
 * <p>The search follows the holders, with one read per step, and stops after {@link #MAX_STEPS}: the cost of an acquire
 * must not grow with the number of waiters.
 */
final class DeadlockDetector {
    /** Maximum number of waits that one search reads; it does not find a longer cycle. */
    static final int MAX_STEPS = 100;

    private record Party(long session, long tag) {
        static final Comparator<Party> ORDER =
                Comparator.comparingLong(Party::session).thenComparingLong(Party::tag);
    }

    /** Wait for a lock, and the wait that led to it. */
    private record Step(@Nullable Step before, Party waiter, ObjectId lock, long ticket) {}

    private DeadlockDetector() {}

    /**
     * Returns why the current session may not wait for that lock: the holder, directly or not, waits for it. Null if it
     * may.
     */
    static @Nullable CommandOutcome refusal(ApplyContext context, ObjectId lock, long tag) {
        Party self = new Party(context.session().value(), tag);
        Step last = search(context.rows(), self, new Step(null, self, lock, 0));
        return last == null ? null : refused(context, last);
    }

    private static @Nullable Step search(View view, Party self, Step first) {
        Deque<Step> open = new ArrayDeque<>(List.of(first));
        TreeSet<Party> seen = new TreeSet<>(Party.ORDER);
        for (int steps = 0; steps < MAX_STEPS && !open.isEmpty(); steps++) {
            Step step = open.pop();
            LockRow lock = LockOwnership.find(view, step.lock());
            // A deleted lock has waiters until later entries have refused them.
            if (lock == null || LockOwnership.isFree(lock) || !lock.getCertain() || LockLeases.has(lock)) {
                continue;
            }
            Party holder = new Party(lock.getSession(), lock.getTag());
            if (holder.equals(self)) {
                return step;
            }
            if (seen.add(holder)) {
                waitsOf(view, step, holder, MAX_STEPS - open.size()).forEach(open::push);
            }
        }
        return null;
    }

    private static List<Step> waitsOf(View view, Step before, Party owner, int limit) {
        List<Step> steps = new ArrayList<>();
        var prefix = Tables.OWNER_WAITS.key(owner.session(), owner.tag());
        for (View.Row<OwnerWaitRow> wait : view.scan(Tables.OWNER_WAITS, prefix, limit)) {
            steps.add(new Step(
                    before,
                    owner,
                    new ObjectId(wait.row().getObject()),
                    wait.key().number(2)));
        }
        return steps;
    }

    private static CommandOutcome refused(ApplyContext context, Step last) {
        List<DeadlockLink> links = new ArrayList<>();
        for (Step step = last; step != null; step = step.before()) {
            links.add(link(context, step));
        }
        Collections.reverse(links);
        String cycle = links.stream().map(DeadlockDetector::describe).collect(Collectors.joining("; "));
        return new CommandOutcome.Refused(Refusal.newBuilder()
                .setCode(RefusalCode.DEADLOCK)
                .addAllDeadlock(links)
                .setDetail("The wait would be a deadlock: " + cycle + ".")
                .build());
    }

    private static DeadlockLink link(ApplyContext context, Step step) {
        LockRow lock = LockOwnership.require(context.rows(), step.lock());
        DeadlockLink.Builder link = LockOwnership.link(context.rows(), step.lock(), lock)
                .setWaiter(Sessions.owner(
                        context.rows(),
                        new SessionId(step.waiter().session()),
                        step.waiter().tag()))
                .setHolder(LockOwnership.holder(context.rows(), lock))
                .setHeldNanos(context.now() - lock.getSince());
        if (step.ticket() != 0) {
            WaiterRow row = context.waiters().waiter(step.lock(), step.ticket()).row();
            link.setWaitedNanos(context.now() - row.getSince());
        }
        return link.build();
    }

    private static String describe(DeadlockLink link) {
        return describe(link.getWaiter()) + " waits for '" + link.getName() + "' (object " + link.getObject()
                + "), which " + describe(link.getHolder()) + " has held for " + link.getHeldNanos() / 1_000_000 + " ms";
    }

    private static String describe(Owner owner) {
        return owner.getClientName() + " on " + owner.getHost() + " (session " + owner.getSession() + ", thread "
                + owner.getTag() + ")";
    }
}
