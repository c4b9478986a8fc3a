// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.core;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.statemachine.log.LogEntry;
import io.holdfast.statemachine.log.LogItem;
import io.holdfast.statemachine.rows.BacklogRow;
import io.holdfast.statemachine.rows.MetaRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.Rows;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.usage.UsageLedger;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * Applies the items of log entries in the order of the log, as far as each entry has work for them ({@link
 * WorkBudget}). BACKLOG keeps the remaining items, one per row, so that a later entry reads only the items that it
 * applies. They are applied before the items of later entries. Each entry that finds an item applies at least one.
 *
 * <p>A listener is called when the items before its position are applied, with whichever entry that happens. Listeners
 * are not a part of the state: only the leader that made an entry has one for it.
 */
final class Backlog {
    /** Applies one item. */
    interface Applier {
        void apply(LogItem item, long term);
    }

    private final EntryContext context;
    private final UsageLedger usage;
    private final CommandRules rules;
    private final Applier applier;
    private final Deque<Watch> watches = new ArrayDeque<>();

    /** Listener with the number of its entry's first item, and the number after the last one. */
    private record Watch(ApplyListener listener, long first, long end) {}

    Backlog(EntryContext context, UsageLedger usage, CommandRules rules, Applier applier) {
        this.context = context;
        this.usage = usage;
        this.rules = rules;
        this.applier = applier;
    }

    /** Returns the number of items that were received and are not applied yet. */
    static long length(MetaRow meta) {
        return meta.getItemsReceived() - meta.getItemsApplied();
    }

    /** Applies the remaining items of earlier entries, then the entry's items, as far as there is work for them. */
    @SuppressWarnings("ReferenceEquality") // a singleton
    void apply(LogEntry entry, ApplyListener listener) {
        MetaRow.Builder meta = context.meta();
        long first = meta.getItemsReceived();
        meta.setItemsReceived(first + entry.getItemsCount());
        if (listener != ApplyListener.NONE) {
            watches.add(new Watch(listener, first, meta.getItemsReceived()));
        }
        Progress progress = new Progress();
        context.limitWork(progress.maxWork);
        notifyListeners();
        while (meta.getItemsApplied() < first && progress.mayContinue()) {
            applyEarlier(progress);
        }
        int applied = meta.getItemsApplied() < first ? 0 : progress.apply(entry.getItemsList());
        if (applied < entry.getItemsCount()) {
            store(first + applied, entry.getItemsList().subList(applied, entry.getItemsCount()));
        }
    }

    /** Applies the first item of BACKLOG. */
    private void applyEarlier(Progress progress) {
        Key key = Tables.BACKLOG.key(context.meta().getItemsApplied());
        BacklogRow row = context.rows().require(Tables.BACKLOG, key);
        context.rows().delete(Tables.BACKLOG, key);
        progress.apply(row.getItem(), row.getTerm());
    }

    private void store(long first, List<LogItem> items) {
        long number = first;
        for (LogItem item : items) {
            BacklogRow row = BacklogRow.newBuilder()
                    .setTerm(context.term())
                    .setItem(item)
                    .build();
            context.rows().insertUnread(Tables.BACKLOG, Tables.BACKLOG.key(number++), row);
        }
    }

    /** Calls all listeners whose position is reached. */
    private void notifyListeners() {
        long applied = context.meta().getItemsApplied();
        for (Watch first = watches.peek(); first != null && first.first() <= applied; first = watches.peek()) {
            Rows rows = context.rows();
            long work = rows.work();
            first.listener().onPosition((int) (applied - first.first()), context.readContext());
            rows.forgetWorkSince(work);
            if (applied < first.end()) {
                return;
            }
            watches.remove();
        }
    }

    /** Tracks the items that one entry applies. */
    private final class Progress {
        private final long maxWork = context.budget().items(context.rows().work());
        private boolean begun;

        boolean mayContinue() {
            return !begun || context.mayContinue();
        }

        /** Applies the items of the entry itself, and returns how many it has applied. */
        int apply(List<LogItem> items) {
            int applied = 0;
            int window = context.rows().itemsReadAhead();
            while (applied < items.size() && mayContinue()) {
                if (applied % window == 0) {
                    readAhead(items.subList(applied, Math.min(applied + window, items.size())));
                }
                apply(items.get(applied++), context.term());
            }
            return applied;
        }

        private void readAhead(List<LogItem> items) {
            if (context.rows().expectItems(items.size())) {
                rules.readAhead(context.rows(), items);
            }
        }

        /** Applies one item of an entry of that term. */
        void apply(LogItem item, long term) {
            begun = true;
            long before = context.rows().work();
            if (context.version() >= ClusterVersions.SHARED_WORK) {
                MetaRow.Builder meta = context.meta();
                long itemsLeft = meta.getItemsReceived() - meta.getItemsApplied();
                context.limitWork(context.budget().item(before, maxWork, itemsLeft));
            }
            applier.apply(item, term);
            usage.settle(); // also, no later fault undoes the item
            context.limitWork(maxWork);
            Watch own = watches.peek();
            if (own != null && own.first() <= context.meta().getItemsApplied()) {
                own.listener().onItem(item, context.rows().work() - before);
            }
            context.meta().setItemsApplied(context.meta().getItemsApplied() + 1);
            notifyListeners();
        }
    }
}
