// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.world;

import java.util.List;

/** Bugs of feeds, events and the history. The first five are known from etcd. */
final class BugsOfWatches {
    private static final String READER = "history/HistoryReader.java";

    private BugsOfWatches() {}

    static List<SeededBug> all() {
        return List.of(
                SeededBug.of(
                        "an event of a batch with several revisions arrives twice",
                        Invariant.WATCHES,
                        READER,
                        "new HistoryPage(selected, batch.revision(), null)",
                        "new HistoryPage(selected, Math.max(after + 1, batch.events().get(0).getRevision()), null)"),
                SeededBug.of(
                        "the events at the trimmed revision are lost",
                        Invariant.WATCHES,
                        READER,
                        "public HistoryPage read(WatchFilter filter, long after, long maxBytes) {",
                        """
                        public HistoryPage read(WatchFilter filter, long given, long maxBytes) {
                            long after = given + 1 == head(view).getFloor() ? given + 1 : given;
                        """),
                SeededBug.of(
                        "a watch after revision zero starts at the current revision",
                        Invariant.WATCHES,
                        READER,
                        "if (after > revision) {",
                        "if (after == 0) return new HistoryPage(List.of(), revision, null); if (after > revision) {"),
                SeededBug.of(
                        "progress overtakes the events of the next page",
                        Invariant.WATCHES,
                        READER,
                        "new HistoryPage(selected, batch.revision(), null)",
                        "new HistoryPage(selected, revision, null)"),
                SeededBug.of(
                        "a node that is behind moves a watch back",
                        Invariant.WATCHES,
                        READER,
                        "if (after > revision) {",
                        "if (false) {"),
                SeededBug.of(
                        "a watch starts before its feed",
                        Invariant.WATCHES,
                        "history/HistoryState.java",
                        "Math.max(since, floor)",
                        "floor"),
                SeededBug.of(
                        "a renewed feed keeps its first deadline",
                        Invariant.WATCHES,
                        "core/Feeds.java",
                        "index.renew(change.feed(), before, after);",
                        ""),
                SeededBug.of(
                        "a restarted node records no events",
                        Invariant.SAME_STATE,
                        "core/EntryApplier.java",
                        "context.feeds().load();",
                        ""),
                SeededBug.of(
                        "the events of an item join the batch of the next one",
                        Invariant.EVENTS,
                        "core/EntryApplier.java",
                        "context.feeds().settle(); context.events().seal();",
                        "context.feeds().settle();"),
                SeededBug.of(
                        "a prefix hides the shorter prefixes before it",
                        Invariant.EVENTS,
                        "core/FeedIndex.java",
                        "prefix = prefixes.floor(Quotas.commonPrefix(name, prefix));",
                        "prefix = null;"));
    }
}
