// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.gate;

import static io.holdfast.patches.SourcePatch.inClient;
import static io.holdfast.patches.SourcePatch.inStateMachine;

import io.holdfast.patches.SourcePatch;
import java.util.List;

/** Bugs between two features, and in the code of the client between the protocol and the program. */
final class MixedGates implements Gates {
    private static final String REMOVED = "context.events().removed(object, key, cause);";
    private static final String UNNAMED = "context.references().update(object, unnamed.build());";

    private static final List<RedGate> ALL = List.of(
            gate(
                    "session-end-has-no-event",
                    inStateMachine("DictEditor.java", REMOVED, "if (cause != EntryRemoved.Cause.SESSION) " + REMOVED)),
            gate(
                    "refusal-keeps-event",
                    inStateMachine(
                            "ApplyResult.java",
                            "openEvents.subList(savepoint.events(),",
                            "openEvents.subList(Math.min(savepoint.events() + 1, openEvents.size()),")),
            gate(
                    "commit-serves-one-object",
                    inStateMachine(
                            "Transactions.java",
                            "unserved.forEach(object -> context.deferred().serveNow(new ObjectId(object)));",
                            "context.deferred().serveNow(new ObjectId(unserved.first()));")),
            gate(
                    "expired-name-has-no-event",
                    inStateMachine(
                            "ObjectRegistry.java",
                            UNNAMED,
                            UNNAMED + "if (!context.isInCommand()) { return CommandOutcome.decided(true); }")),
            gate(
                    "deletion-keeps-consumers",
                    inStateMachine(
                            "QueueTeardown.java",
                            "return queue.getGetters().getLength() + queue.getPutters().getLength()",
                            "return queue.getPutters().getLength()")),
            gate(
                    "failed-read-forgotten",
                    inClient("OptimisticAttempt.java", "unchanged.add(own.isStillOutOfBounds());", "")),
            gate("reordered-map-missed", inClient("ExactMatch.java", "write.send(isNeeded)", "write.send(false)")),
            gate(
                    "pool-thread-owns-lock",
                    inClient(
                            "Owner.java",
                            "task != null ? task.tag : Thread.currentThread().threadId()",
                            "Thread.currentThread().threadId()")),
            gate("callbacks-fill-pool", inClient("ElasticThreads.java", "if (isOverdue && ", "if (false && ")));

    @Override
    public List<RedGate> gates() {
        return ALL;
    }

    private static RedGate gate(String name, SourcePatch... patches) {
        return new RedGate(name, "mixed", "mixed", "", patches);
    }
}
