// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine;

import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.ReplyOrBuilder;
import io.holdfast.protocol.v1.Transaction;
import io.holdfast.statemachine.core.CommandRules;
import io.holdfast.statemachine.dict.DictReadAhead;
import io.holdfast.statemachine.list.ListMachine;
import io.holdfast.statemachine.log.LogItem;
import io.holdfast.statemachine.store.Rows;
import io.holdfast.statemachine.store.View;
import java.util.List;

/** Names the commands that need an exception from a rule of the kernel. */
record KindCommandRules(ListMachine list) implements CommandRules {
    /** Dead letters have their own check of quotas. */
    @Override
    public boolean onlyMoves(Command command, boolean succeeded) {
        if (command.hasTransaction()) {
            Transaction transaction = command.getTransaction();
            return (succeeded ? transaction.getThenList() : transaction.getOtherwiseList())
                    .stream().allMatch(step -> step.hasQuery() || onlyMoves(step.getCommand(), succeeded));
        }
        return command.hasQueue()
                && !command.getQueue().hasPut()
                && !command.getQueue().hasRedrive();
    }

    /** Other sessions may wait for these commands. */
    @Override
    public boolean isAlwaysAnswered(Command command) {
        return command.hasCancel() || command.hasLock() || command.hasSemaphore();
    }

    @Override
    public boolean waitsAlone(View view, Command parked) {
        return parked.hasList() && list.waitsAlone(view, parked);
    }

    @Override
    public void readAhead(Rows rows, List<LogItem> items) {
        DictReadAhead.read(rows, items);
    }

    @Override
    public boolean isDelayed(ReplyOrBuilder reply) {
        return reply.getRateLimiter().getDelayNanos() > 0;
    }
}
