// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.gate;

import static io.holdfast.patches.SourcePatch.inClient;
import static io.holdfast.patches.SourcePatch.inServer;
import static io.holdfast.patches.SourcePatch.inStateMachine;

import io.holdfast.patches.SourcePatch;
import java.util.List;

/** Bugs in the delivery of events. */
final class WatchGates implements Gates {
    private static final String START = "new Watcher(call, group, ++lastId, after,";
    private static final String APPEND = "context.recent().append(state, batches);";

    private static final SourcePatch BATCH_DROPPED = inServer(
            "Watches.java",
            APPEND,
            "context.recent().append(state, batches.stream().filter(each -> each.revision() % 10 != 0).toList());");

    private static final SourcePatch EVENTS_WAIT =
            inServer("WatchLoop.java", "hasCalls && (hasEvents || headRevision >= awaited)", "false");

    /** Events wait for the next tick, but a request for progress is answered at once. */
    private static final List<SourcePatch> PROGRESS_FIRST = List.of(
            EVENTS_WAIT,
            inServer(
                    "Watcher.java",
                    "awaitedLast = awaitedFirst == WatchLoop.NEVER ? wanted : Math.max(awaitedLast, wanted);",
                    "if (call.isReady()) { call.send(Responses.of(List.of(), Math.max(position, wanted), "
                            + "OptionalLong.empty())); position = Math.max(position, wanted); return; }"));

    private static final List<RedGate> ALL = List.of(
            new RedGate("progress-overtakes-events", "watch-events", "pinned-watch", "", PROGRESS_FIRST),
            new RedGate(
                    "disconnection-loses-events",
                    "watch-events",
                    "watch",
                    "reset-clients",
                    inServer("WatchLoop.java", START, "new Watcher(call, group, ++lastId, Math.max(after, revision),")),
            new RedGate(
                    "lagging-node-goes-back",
                    "watch-progress",
                    "pinned-watch",
                    "",
                    inServer(
                            "WatchLoop.java",
                            START,
                            "new Watcher(call, group, ++lastId, "
                                    + "Math.min(after, context.recent().head().state().revision()),")),
            new RedGate(
                    "batch-split",
                    "watch-batch",
                    "pinned-watch",
                    "",
                    inServer(
                            "Watches.java",
                            APPEND,
                            "context.recent().append(state, batches.stream().flatMap(each -> each.events().stream())"
                                    + ".map(event -> Batch.of(List.of(event))).toList());")),
            new RedGate("batch-dropped", "watch-state", "watch", "", BATCH_DROPPED),
            new RedGate(
                    "gap-in-history-passed",
                    "watch-end",
                    "pinned-watch",
                    "",
                    inStateMachine("HistoryState.java", "Math.max(since, floor)", "floor")),
            new RedGate("cache-misses-batch", "mixed", "mixed", "", BATCH_DROPPED),
            new RedGate("cache-misses-own-write", "mixed", "mixed", "", PROGRESS_FIRST),
            new RedGate(
                    "sync-returns-early",
                    "mixed",
                    "mixed",
                    "",
                    EVENTS_WAIT,
                    inClient("RemoteCachedDict.java", "state.readAfter(revision, entries -> true)", "true")));

    @Override
    public List<RedGate> gates() {
        return ALL;
    }
}
