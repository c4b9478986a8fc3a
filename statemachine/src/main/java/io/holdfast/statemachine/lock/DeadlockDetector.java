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
 *
 * <p>A writer waits for all readers. So does a reader behind a writer that has no timeout. Each reader, and each waiter
 * that is read to find such a writer, is a step too.
 */
final class DeadlockDetector {
    /** Maximum number of waits that one search reads; it does not find a longer cycle. */
    static final int MAX_STEPS = 100;

    private record Party(long session, long tag) {
        static final Comparator<Party> ORDER =
                Comparator.comparingLong(Party::session).thenComparingLong(Party::tag);
    }

    /** Wait for a lock, and the wait that led to it. The ticket of the new wait is 0. */
    private record Step(@Nullable Step before, Party waiter, ObjectId lock, long ticket) {}

    private DeadlockDetector() {}

    /**
     * Returns why the current session may not wait for that lock: the holder, directly or not, waits for it. Null if it
     * may.
     */
    static @Nullable CommandOutcome refusal(ApplyContext context, ObjectId lock, long tag, boolean shared) {
        Party self = new Party(context.session().value(), tag);
        Step last = search(context.rows(), self, new Step(null, self, lock, 0), shared);
        return last == null ? null : refused(context, last, self, "");
    }

    /**
     * Returns why an owner may not wait for the write lock or for its condition: it holds the read lock. Null if not.
     */
    static @Nullable CommandOutcome readerRefusal(ApplyContext context, ObjectId object, LockRow lock, long tag) {
        Party self = new Party(context.session().value(), tag);
        return ReadGrants.find(context.rows(), lock, self.session(), tag) == null
                ? null
                : refused(
                        context,
                        new Step(null, self, object, 0),
                        self,
                        " Release the read lock before you wait for the write lock or for its condition.");
    }

    private static @Nullable Step search(View view, Party self, Step first, boolean shared) {
        Deque<Step> open = new ArrayDeque<>(List.of(first));
        TreeSet<Party> seen = new TreeSet<>(Party.ORDER);
        for (int steps = 0; steps < MAX_STEPS && !open.isEmpty(); steps++) {
            Step step = open.pop();
            LockRow lock = LockOwnership.find(view, step.lock());
            if (lock != null && lock.getReaders() > 0 && LockOwnership.isFree(lock)) {
                int cost = stepsToWriter(view, step, lock, shared, MAX_STEPS - steps);
                steps += Math.abs(cost);
                if (cost < 0) {
                    continue;
                }
                LockRow own = ReadGrants.find(view, lock, self.session(), self.tag());
                if (own != null && !LockLeases.has(own)) {
                    return step;
                }
                for (LockRow grant : ReadGrants.oldest(view, lock, Math.max(1, MAX_STEPS - steps))) {
                    steps++;
                    Party reader = new Party(grant.getSession(), grant.getTag());
                    if (!LockLeases.has(grant) && open.size() < MAX_STEPS && seen.add(reader)) {
                        waitsOf(view, step, reader, MAX_STEPS - open.size()).forEach(open::push);
                    }
                }
                continue;
            }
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

    /**
     * Returns the number of waiters that were read to learn that the wait cannot end before all readers have left; the
     * negated number, at most -1, if it may end earlier.
     */
    private static int stepsToWriter(View view, Step step, LockRow lock, boolean isNewWaitShared, int limit) {
        if (step.ticket() == 0
                ? !isNewWaitShared
                : !waiter(view, step.lock(), step.ticket()).getShared()) {
            return 0;
        }
        int read = 1;
        for (long ticket = lock.getWaiters().getHead();
                ticket != 0 && ticket != step.ticket() && read < limit;
                read++) {
            WaiterRow earlier = waiter(view, step.lock(), ticket);
            if (earlier.getCertain() && !earlier.getShared()) {
                return read;
            }
            ticket = earlier.getAfter();
        }
        return -read;
    }

    private static WaiterRow waiter(View view, ObjectId lock, long ticket) {
        return view.require(Tables.WAITERS, Tables.WAITERS.key(lock.value(), ticket));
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

    private static CommandOutcome refused(ApplyContext context, Step last, Party self, String remedy) {
        List<DeadlockLink> links = new ArrayList<>();
        Party holder = self;
        for (Step step = last; step != null; step = step.before()) {
            links.add(link(context, step, holder));
            holder = step.waiter();
        }
        Collections.reverse(links);
        String cycle = links.stream().map(DeadlockDetector::describe).collect(Collectors.joining("; "));
        return new CommandOutcome.Refused(Refusal.newBuilder()
                .setCode(RefusalCode.DEADLOCK)
                .addAllDeadlock(links)
                .setDetail("The wait would be a deadlock: " + cycle + "." + remedy)
                .build());
    }

    private static DeadlockLink link(ApplyContext context, Step step, Party holder) {
        LockRow lock = LockOwnership.require(context.rows(), step.lock());
        LockRow grant = LockOwnership.isFree(lock)
                ? ReadGrants.require(context.rows(), lock, holder.session(), holder.tag())
                : lock;
        DeadlockLink.Builder link = LockOwnership.link(context.rows(), step.lock(), lock)
                .setWaiter(Sessions.owner(
                        context.rows(),
                        new SessionId(step.waiter().session()),
                        step.waiter().tag()))
                .setHolder(LockOwnership.holder(context.rows(), grant))
                .setHeldNanos(context.now() - grant.getSince());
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
