// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.list;

import io.holdfast.protocol.Limits;
import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.ListCommand;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.core.ApplyContext;
import io.holdfast.statemachine.core.CommandOutcome;
import io.holdfast.statemachine.core.Contents;
import io.holdfast.statemachine.core.Timeout;
import io.holdfast.statemachine.core.Waiter;
import io.holdfast.statemachine.core.WaiterQueues;
import io.holdfast.statemachine.rows.ListRow;
import io.holdfast.statemachine.rows.WaitQueue;
import io.holdfast.statemachine.rows.WaiterRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.ParkedValues;
import org.jspecify.annotations.Nullable;

/**
 * Queue of commands to one list. The first command takes several entries ({@link IncrementalCommand}), the others wait
 * behind it. Later entries apply them one after the other, in the order of their arrival. A command has no visible
 * effect until it is complete.
 */
final class ListCommandQueue {
    private final ApplyContext context;
    private final ObjectId object;
    private final Key key;

    ListCommandQueue(ApplyContext context, ObjectId object) {
        this.context = context;
        this.object = object;
        this.key = ListTables.LISTS.key(object.value());
    }

    /** Parks the current command at the end of the queue, or refuses it. */
    CommandOutcome park(ListRow list, ListCommand command) {
        CommandOutcome refusal = ListMachine.refusal(context, command);
        if (refusal != null) {
            return refusal;
        }
        WaiterRow.Builder waiter = WaiterRow.newBuilder().setList(command);
        return context.waiters().await(object, list.getWaiters(), waiter, Timeout.NONE, longer -> {
            ParkedValues.of(command).forEach(context.references()::retainAll);
            write(list.toBuilder().setWaiters(longer));
            context.serveLater(object);
        });
    }

    /** Continues the first command, then the next one, as long as there is work left. */
    void serve() {
        for (boolean begun = false; ; begun = true) {
            // The references that the last command released may have been the last ones to the list.
            ListRow list = context.rows().get(ListTables.LISTS, key);
            Waiter first = list == null ? null : context.waiters().first(object, list.getWaiters());
            if (list == null || first == null) {
                return;
            }
            if (begun && !context.mayContinue()) {
                context.serveLater(object);
                return;
            }
            String task = "command " + first.row().getSequence() + " of " + first.session();
            if (!context.attempt(task, () -> resume(list, first))) {
                end(list, first, context.fault());
            }
        }
    }

    /** Continues the first command. */
    private void resume(ListRow list, Waiter first) {
        if (context.waiters().isSessionEnding(first)) {
            end(first, Waiter.End.SESSION_ENDED);
            return;
        }
        CommandOutcome refusal =
                list.getCondemned() ? WaiterQueues.deleted() : context.waiters().grantRefusal(first);
        if (refusal == null) {
            refusal = repeatRefusal(list, first.row().getList().getRepeat().getTimes());
        }
        if (refusal != null) {
            end(list, first, refusal);
        } else if (list.hasWork()) {
            resume(list, first, IncrementalCommand.of(context, list, first.row().getList()));
        } else {
            begin(list, first);
        }
    }

    /** Checks the quota for a repetition. Other parked commands have been charged for the values that they add. */
    private @Nullable CommandOutcome repeatRefusal(ListRow list, long times) {
        boolean grows = times > 1 && times <= Limits.LIST_REARRANGED && list.getBytes() <= Limits.LIST_REARRANGED_BYTES;
        Refusal refusal = grows ? context.usage().growthRefusal(object, ListTables.usage(list) * (times - 1)) : null;
        return refusal == null ? null : context.limitReached(refusal);
    }

    /** Begins the command that has become the first, and completes it in this entry if it is short. */
    private void begin(ListRow list, Waiter first) {
        context.nextRevision();
        ListEditor elements = new ListEditor(context, object, list);
        CommandOutcome outcome = ListMachine.apply(elements, first.row().getList());
        if (outcome instanceof CommandOutcome.Parked) {
            write(list.toBuilder().setWork(list.getWork()));
        } else {
            grant(elements, first, outcome);
        }
    }

    private void resume(ListRow list, Waiter first, IncrementalCommand command) {
        boolean isDone = command.step();
        while (!isDone && context.mayContinue()) {
            isDone = command.step();
        }
        ListRow after = list.toBuilder().setWork(command.progress()).build();
        CommandOutcome refusal = isDone ? command.refusal() : null;
        if (refusal != null) {
            end(after, first, refusal);
        } else if (isDone) {
            context.nextRevision();
            ListEditor elements = new ListEditor(context, object, after);
            grant(elements, first, command.end(elements));
        } else {
            write(after.toBuilder());
        }
    }

    private void grant(ListEditor elements, Waiter first, CommandOutcome outcome) {
        ListRow list = context.rows().require(ListTables.LISTS, key);
        WaitQueue rest = context.waiters().grant(list.getWaiters(), first, outcome);
        write(list.toBuilder().setWaiters(rest).clearWork());
        elements.settle();
        releaseValues(first);
    }

    /** Ends the first command without effect. */
    private void end(ListRow list, Waiter first, CommandOutcome reason) {
        sweepWork(list);
        WaitQueue rest = context.waiters().end(list.getWaiters(), first, reason);
        write(list.toBuilder().setWaiters(rest).clearWork());
        releaseValues(first);
    }

    /** Ends the wait of a command, which may be the one in progress. */
    void end(Waiter waiter, Waiter.End end) {
        ListRow list = context.rows().require(ListTables.LISTS, key);
        boolean isFirst = list.getWaiters().getHead() == waiter.ticket();
        ListRow.Builder after = list.toBuilder();
        if (isFirst) {
            sweepWork(list);
            after.clearWork();
        }
        write(after.setWaiters(context.waiters().end(list.getWaiters(), waiter, end)));
        releaseValues(waiter);
    }

    /** Leaves the contents that the command in progress has built to later entries, which remove them. */
    void sweepWork(ListRow list) {
        sweep(list.getWork().getTarget());
        sweep(list.getWork().getSource());
    }

    private void sweep(long contents) {
        if (contents != 0) {
            context.sweeps().add(Contents.LIST, contents);
        }
    }

    /** Releases the references of the command's values. This is the last step, because it may delete the list. */
    private void releaseValues(Waiter waiter) {
        for (Value value : ParkedValues.of(waiter.row())) {
            context.references().releaseAll(value);
        }
    }

    private void write(ListRow.Builder list) {
        context.write(ListTables.LISTS, object, list.build());
    }
}
