// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.world;

import static io.holdfast.statemachine.world.Violation.unless;

import io.holdfast.statemachine.core.ApplyResult;
import io.holdfast.statemachine.log.LogEntry;
import io.holdfast.statemachine.log.LogItem;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** Applies entries to the model of a world, after the kernel has applied them, and as far as the kernel did. */
final class EntryReplay {
    private final WorldModel world;
    private final CommandModel commands;
    /** Items of the log that are not applied yet. */
    private final Deque<Received> backlog = new ArrayDeque<>();

    private List<Long> skipped = List.of();
    private long itemsApplied;
    private int opened;
    private long revision;

    /** Item with the term of its entry. */
    private record Received(long term, LogItem item) {}

    EntryReplay(WorldModel world) {
        this.world = world;
        commands = new CommandModel(world);
    }

    /**
     * Applies an entry.
     *
     * @param places progress of the kernel at each position of the entry
     * @param after the rows after the entry
     */
    void read(LogEntry entry, ApplyResult applied, EntryProgress places, View after, long revisionAfter) {
        world.reported = new OutcomeCheck(world, applied, revision, revisionAfter);
        revision = revisionAfter;
        world.now = Math.max(world.now, entry.getTimeNanos());
        entry.getItemsList().forEach(item -> backlog.add(new Received(world.term, item)));
        skipped = entry.getSkippedSessionsList();
        world.ends.ended.clear();
        opened = 0;
        world.serving.enter(places.afterTimers());
        world.firingTimers = true;
        world.waits.fire();
        world.firingTimers = false;
        world.serving.notePieces();
        world.serving.enter(places.afterEnds());
        world.ends.resume();
        world.serving.notePieces();
        world.serving.enter(places.beforeItems());
        world.serving.resume();
        world.keys.itemsBegin();
        items(applied, places, after.require(Tables.META, Tables.META.key()).getItemsApplied());
        world.serving.enter(places.atEnd());
        world.ends.removeHandles();
        world.garbage.resume(after, applied);
        world.lives.sweep(after);
        world.waits.parts.sweep(after);
        world.serving.resume();
        world.reported.end();
        world.keys.entryEnds(after);
        world.serving.check(after, places.hasWorkForAll());
        checkCounts(applied);
    }

    /** Compares the opened and ended sessions and the number of remaining items with the result of the kernel. */
    private void checkCounts(ApplyResult applied) {
        unless(applied.opened().size() == opened, Invariant.SEMANTICS, "%s opened", applied.opened());
        unless(
                applied.ended().equals(world.ends.ended),
                Invariant.SEMANTICS,
                "ended %s, not %s",
                applied.ended(),
                world.ends.ended);
        unless(
                applied.backlog() == backlog.size(),
                Invariant.EXACTLY_ONCE,
                "%s items are reported as remaining, expected %s",
                applied.backlog(),
                backlog.size());
    }

    /** Applies the items that the kernel has applied: at least one, if there is one. */
    private void items(ApplyResult applied, EntryProgress places, long upTo) {
        unless(
                upTo - itemsApplied <= backlog.size()
                        && (upTo > itemsApplied || backlog.isEmpty())
                        && (upTo - itemsApplied == backlog.size() || !places.hasWorkForAll()),
                Invariant.EXACTLY_ONCE,
                "%s items are applied, of %s and %s",
                upTo,
                itemsApplied,
                backlog.size());
        places.asked(itemsApplied);
        while (itemsApplied < upTo) {
            Received next = backlog.remove();
            itemsApplied++;
            world.serving.enter(places.afterItem(itemsApplied));
            item(next, applied);
            world.serving.resume();
            places.asked(itemsApplied);
        }
    }

    private void item(Received received, ApplyResult applied) {
        LogItem item = received.item();
        switch (item.getItemCase()) {
            case OPEN -> {
                unless(opened < applied.opened().size(), Invariant.SEMANTICS, "nothing was opened");
                open(applied.opened().get(opened++).value(), item.getOpen().getAcknowledgesAtOnce());
            }
            case CLOSE -> world.ends.begin(item.getClose().getSession(), false);
            case EXPIRE -> {
                if (item.getExpire().getTerm() == received.term()) {
                    item.getExpire().getSessionsList().forEach(id -> world.ends.begin(id, true));
                }
            }
            case COMMAND ->
                commands.apply(
                        item.getCommand(), skipped.contains(item.getCommand().getSession()));
            case COLLECT -> world.garbage.begin();
            case ACKNOWLEDGE ->
                commands.acknowledge(
                        item.getAcknowledge().getSession(),
                        item.getAcknowledge().getSequencesList());
            case MARK, REQUEST, ITEM_NOT_SET -> {}
        }
    }

    private void open(long id, boolean acknowledgesAtOnce) {
        world.newId(id);
        world.sessions.put(id, new ModelSession(id, acknowledgesAtOnce));
        world.touchedSessions.add(id);
    }
}
