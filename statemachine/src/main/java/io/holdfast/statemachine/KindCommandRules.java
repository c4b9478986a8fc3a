// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine;

import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.DictCommand;
import io.holdfast.protocol.v1.ReplyOrBuilder;
import io.holdfast.protocol.v1.Transaction;
import io.holdfast.statemachine.core.CommandRules;
import io.holdfast.statemachine.dict.DictKeys;
import io.holdfast.statemachine.list.ListMachine;
import io.holdfast.statemachine.log.LogItem;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.Rows;
import io.holdfast.statemachine.store.View;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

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

    /** The key of a dict's entry follows from its head row. */
    @Override
    public void readAhead(Rows rows, List<LogItem> items) {
        rows.readAhead(() -> keys(items, DictKeys::headOf));
        rows.readAhead(() -> keys(items, command -> DictKeys.entryOf(rows, command)));
    }

    private static List<Key> keys(List<LogItem> items, Function<DictCommand, @Nullable Key> keyOf) {
        List<Key> keys = new ArrayList<>(items.size());
        Key last = null;
        for (LogItem item : items) {
            Command command = item.getCommand().getCommand();
            Key key = command.hasDict() ? keyOf.apply(command.getDict()) : null;
            if (key != null && !key.equals(last)) {
                keys.add(key);
                last = key;
            }
        }
        return keys;
    }

    @Override
    public boolean isDelayed(ReplyOrBuilder reply) {
        return reply.getRateLimiter().getDelayNanos() > 0;
    }
}
