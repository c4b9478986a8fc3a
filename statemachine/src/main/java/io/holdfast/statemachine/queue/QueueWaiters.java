// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.queue;

import io.holdfast.protocol.v1.QueueGet;
import io.holdfast.protocol.v1.QueueInspection.State;
import io.holdfast.protocol.v1.QueuePut;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.statemachine.core.CommandOutcome;
import io.holdfast.statemachine.core.Timeout;
import io.holdfast.statemachine.core.Waiter;
import io.holdfast.statemachine.core.WaiterQueues;
import io.holdfast.statemachine.rows.QueueWaiter;
import io.holdfast.statemachine.rows.WaitQueue;
import io.holdfast.statemachine.rows.WaiterRow;
import org.jspecify.annotations.Nullable;

/**
 * Waiters of one queue, while a command is applied: getters wait while the queue is empty, putters while it is full,
 * and joiners while items are unfinished. Each sort is served in the order of arrival. If many waiters can be served,
 * later entries continue, and commands that arrive meanwhile wait behind them.
 */
final class QueueWaiters {
    private final QueueEditor queue;

    QueueWaiters(QueueEditor queue) {
        this.queue = queue;
    }

    /** Lets the current command wait, and returns its outcome. */
    CommandOutcome park(QueueWaiter command, long tag, Timeout timeout) {
        WaiterRow.Builder waiter = WaiterRow.newBuilder().setTag(tag).setQueue(command);
        return queue.context.waiters().await(queue.object, queueOf(command), waiter, timeout, longer -> {
            command.getPut().getValuesList().forEach(queue::retain);
            set(command, longer);
        });
    }

    /** Ends a wait without a grant, unless its outcome was decided before. */
    void end(Waiter waiter, Waiter.End end) {
        QueueWaiter command = waiter.row().getQueue();
        CommandOutcome decided = end == Waiter.End.SESSION_ENDED ? null : decided(waiter);
        if (decided != null) {
            grant(waiter, decided);
        } else {
            set(command, queue.context.waiters().end(queueOf(command), waiter, end));
        }
        command.getPut().getValuesList().forEach(queue::releaseLater);
    }

    /** Returns the outcome of a waiter that is decided but not reported yet; null if it is not decided. */
    @Nullable
    CommandOutcome decided(Waiter waiter) {
        return switch (waiter.row().getQueue().getCommandCase()) {
            case PUT -> queue.row.getState() == State.OPEN ? null : shutDownOutcome();
            case GET -> isDrained() ? shutDownOutcome() : null;
            case JOIN -> waiter.ticket() <= queue.row.getJoinedTo() ? joinOutcome() : null;
            case COMMAND_NOT_SET -> throw notSet();
        };
    }

    private CommandOutcome shutDownOutcome() {
        return queue.row.getCondemned() ? WaiterQueues.deleted() : shutDown();
    }

    private CommandOutcome joinOutcome() {
        return queue.row.getCondemned() ? WaiterQueues.deleted() : CommandOutcome.acknowledged();
    }

    /**
     * Completes all waiters that can be served, as long as there is work left. A getter that is served may make room
     * for a putter, and a putter may bring an item for a getter.
     */
    void serve() {
        if (hasWaiters() && !queue.context.mayServe(queue.object)) {
            return;
        }
        if (queue.row.getUnfinished() == 0 && queue.row.getJoiners().getLength() > 0) {
            queue.row.setJoinedTo(queue.context.revision());
        }
        boolean begun = false;
        while (serveNext()) {
            if (begun && !queue.context.mayContinue()) {
                queue.context.serveLater(queue.object);
                return;
            }
            begun = true;
        }
    }

    private boolean hasWaiters() {
        return queue.row.getGetters().getLength() > 0
                || queue.row.getPutters().getLength() > 0
                || queue.row.getJoiners().getLength() > 0;
    }

    private boolean serveNext() {
        return refuseNext(queue.row.getPutters())
                || serveGetter()
                || servePutter()
                || refuseNext(queue.row.getGetters())
                || serveJoiner();
    }

    private boolean serveJoiner() {
        Waiter joiner = first(queue.row.getJoiners());
        if (joiner == null || joiner.ticket() > queue.row.getJoinedTo()) {
            return false;
        }
        queue.context.nextRevision();
        grant(joiner, joinOutcome());
        return true;
    }

    /** Refuses the first waiter if the shutdown of the queue has decided its wait, and returns whether it did. */
    private boolean refuseNext(WaitQueue waiters) {
        Waiter next = first(waiters);
        CommandOutcome decided = next == null ? null : decided(next);
        if (next == null || decided == null) {
            return false;
        }
        next.row().getQueue().getPut().getValuesList().forEach(queue::releaseLater);
        grant(next, decided);
        return true;
    }

    private boolean serveGetter() {
        Waiter getter = queue.row.getSize() == 0 ? null : first(queue.row.getGetters());
        if (getter == null) {
            return false;
        }
        if (queue.context.waiters().isSessionEnding(getter)) {
            queue.row.setGetters(queue.context.waiters().end(queue.row.getGetters(), getter, Waiter.End.SESSION_ENDED));
            return true;
        }
        CommandOutcome stale = queue.context.waiters().grantRefusal(getter);
        if (stale != null) {
            grant(getter, stale);
            return true;
        }
        queue.context.nextRevision();
        QueueGet get = getter.row().getQueue().getGet();
        long limit = get.getDeliver() ? queue.deliveries().remainingFor(getter.session()) : get.getMax();
        if (limit == 0) {
            grant(getter, queue.deliveries().exhausted());
            return true;
        }
        int max = (int) Math.min(limit, get.getMax());
        grant(getter, queue.take(getter.session(), max, get.getDeliver()));
        return true;
    }

    private boolean servePutter() {
        Waiter putter = first(queue.row.getPutters());
        if (putter == null
                || queue.row.getState() != State.OPEN
                || !queue.hasRoomFor(put(putter).getValuesCount())) {
            return false;
        }
        CommandOutcome stale = queue.context.waiters().grantRefusal(putter);
        if (stale != null) {
            put(putter).getValuesList().forEach(queue::releaseLater);
            grant(putter, stale);
            return true;
        }
        queue.context.nextRevision();
        grant(putter, queue.add(put(putter)));
        return true;
    }

    /** Returns whether the queue is shut down, and no item can be taken any more, now or later. */
    boolean isDrained() {
        return queue.row.getState() == State.CLOSED
                || (queue.row.getState() == State.DRAINING
                        && queue.row.getSize() == 0
                        && queue.row.getDelayed() == 0
                        && queue.row.getDelivered() == 0
                        && queue.row.getInTransit() == 0);
    }

    static CommandOutcome shutDown() {
        return CommandOutcome.refused(
                RefusalCode.SHUT_DOWN,
                "The queue is shut down. It takes no more items, and all remaining ones were taken.");
    }

    private static QueuePut put(Waiter putter) {
        return putter.row().getQueue().getPut();
    }

    private @Nullable Waiter first(WaitQueue waiters) {
        return queue.context.waiters().first(queue.object, waiters);
    }

    private void grant(Waiter waiter, CommandOutcome outcome) {
        QueueWaiter command = waiter.row().getQueue();
        set(command, queue.context.waiters().grant(queueOf(command), waiter, outcome));
    }

    private WaitQueue queueOf(QueueWaiter command) {
        return switch (command.getCommandCase()) {
            case GET -> queue.row.getGetters();
            case PUT -> queue.row.getPutters();
            case JOIN -> queue.row.getJoiners();
            case COMMAND_NOT_SET -> throw notSet();
        };
    }

    private void set(QueueWaiter command, WaitQueue waiters) {
        switch (command.getCommandCase()) {
            case GET -> queue.row.setGetters(waiters);
            case PUT -> queue.row.setPutters(waiters);
            case JOIN -> queue.row.setJoiners(waiters);
            case COMMAND_NOT_SET -> throw notSet();
        }
    }

    private static IllegalStateException notSet() {
        return new IllegalStateException("the waiter of a queue has no command");
    }
}
