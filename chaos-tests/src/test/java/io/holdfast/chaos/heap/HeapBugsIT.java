// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.heap;

import static io.holdfast.patches.SourcePatch.inServer;
import static io.holdfast.patches.SourcePatch.inStateMachine;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.chaos.checker.Verdict;
import io.holdfast.chaos.heap.load.Manner;
import io.holdfast.chaos.report.RunResult;
import io.holdfast.chaos.run.ChaosRun;
import io.holdfast.chaos.run.Scenario;
import io.holdfast.chaos.scenario.Scenarios;
import io.holdfast.patches.SourcePatch;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that the heap run detects each missing bound: a seeded bug removes the bound, and the run must report the
 * violation. Without the bug, the same load has no violation.
 */
@Tag("nightly")
@Timeout(900)
class HeapBugsIT {
    private static final Duration LOAD = Duration.ofMinutes(2);
    private static final String HEAP = "512m";
    /** Seed with which the clients of {@link #LARGE_LISTS} begin with a list of 990,000 elements. */
    private static final long SEED = 60;

    private static final HeapLoad OWNERS = HeapLoad.of(Manner.OWNING, 1);
    private static final HeapLoad HOLDERS = HeapLoad.of(Manner.LOCKING, 1);
    private static final HeapLoad LARGE_LISTS = HeapLoad.of(Manner.LARGE, 1);
    private static final HeapLoad GREEDY = HeapLoad.of(Manner.GREEDY, 2);
    private static final HeapLoad SLOW_READERS = HeapLoad.of(Manner.SLOW, 30);
    private static final HeapLoad MUTE = HeapLoad.of(Manner.MUTE, 3);

    /** Violation of a second or more without an applied entry. A busy machine alone causes only shorter gaps. */
    private static final String GAP = "applied nothing for \\d{4,} ms";

    /** Violation by entries that need more memory than a node has, or a second or more. */
    private static final String OVERLOAD = GAP + "|ended by itself with code|MiB after collections";

    @TempDir
    private Path folder;

    static Stream<BrokenBound> bounds() {
        return Stream.concat(boundsOfTheStateMachine(), boundsOfTheGateway());
    }

    private static Stream<BrokenBound> boundsOfTheStateMachine() {
        return Stream.of(
                BrokenBound.of(
                        "the work of an entry",
                        OWNERS,
                        GAP,
                        inStateMachine(
                                "core/WorkBudget.java",
                                "this.units = units == 0 ? DEFAULT : Integer.toUnsignedLong(units);",
                                "this.units = Long.MAX_VALUE / 16;")),
                BrokenBound.of(
                        "the pieces in which a session ends",
                        OWNERS,
                        GAP,
                        inStateMachine(
                                "core/SessionTeardown.java",
                                "if (unfinished || !context.mayContinue()) {",
                                "if (unfinished) {")),
                BrokenBound.of(
                        "the pieces of a long command to a list",
                        LARGE_LISTS,
                        GAP,
                        inStateMachine(
                                "list/ListCommandQueue.java",
                                "while (!isDone && context.mayContinue()) {",
                                "while (!isDone) {")),
                BrokenBound.of(
                        "the waits of a session",
                        OWNERS,
                        "own.waits: one session has",
                        inStateMachine("core/WaiterQueues.java", "waiting < Limits.WAITS_PER_SESSION", "waiting >= 0")),
                BrokenBound.of(
                        "the handles of a session",
                        OWNERS,
                        "own.handles: one session has",
                        inStateMachine("core/Sessions.java", "handles < Limits.HANDLES_PER_SESSION", "handles >= 0")),
                BrokenBound.of(
                        "the objects that a session holds locks of",
                        HOLDERS,
                        "own.locks: one session has",
                        inStateMachine(
                                "core/Sessions.java",
                                "row.getHoldings() < Limits.HOLDINGS_PER_SESSION",
                                "row.getHoldings() >= 0")));
    }

    private static Stream<BrokenBound> boundsOfTheGateway() {
        SourcePatch noWindow =
                inServer("gateway/stream/RequestWindow.java", "WINDOW_BYTES = 4L << 20", "WINDOW_BYTES = 4L << 40");
        return Stream.of(
                BrokenBound.of(
                        "the outcomes of an entry",
                        GREEDY,
                        OVERLOAD,
                        noWindow, // the gateway paces requests by the sizes of their results
                        inStateMachine("core/Backlog.java", "return !begun || context.mayContinue();", "return true;")),
                BrokenBound.of(
                        "the unread results of a stream",
                        HeapLoad.of(Manner.SLOW, 1),
                        "of unsent-bytes-per-stream",
                        noWindow, // no request is taken from a client that does not read
                        inServer(
                                "gateway/stream/FlowControl.java",
                                "unsentBytes() > UNSENT_BYTES_PER_STREAM",
                                "unsentBytes() < 0")),
                BrokenBound.of(
                        "the unread results of all streams",
                        SLOW_READERS,
                        "of limits.unsent-bytes",
                        inServer(
                                "gateway/stream/FlowControl.java",
                                "totals.unsent().get() > limits.unsentBytes()",
                                "totals.unsent().get() < 0"),
                        inServer("gateway/stream/RequestWindow.java", "WINDOW_BYTES / 16", "WINDOW_BYTES")),
                BrokenBound.of(
                        "the streams without a message",
                        MUTE,
                        "of limits.unopened-connections",
                        inServer(
                                "gateway/stream/UnopenedStreams.java",
                                "streams.size() > limit ?",
                                "streams.size() < 0 ?")));
    }

    static List<HeapLoad> loads() {
        return List.of(OWNERS, HOLDERS, LARGE_LISTS, GREEDY, SLOW_READERS, MUTE);
    }

    @ParameterizedTest
    @MethodSource("bounds")
    void bound_thatIsNotKept_isFound(BrokenBound bound) throws Exception {
        RunResult result = run(bound.load(), Optional.of(bound.violation()))
                .with(new ChaosRun.PlantedBug(bound.compile(folder), "bounds", "HeapBugsIT: " + bound))
                .run();

        assertThat(result.findings().stream()
                        .flatMap(each -> each.examples().stream())
                        .map(Object::toString))
                .anyMatch(bound.violation().asPredicate());
    }

    @ParameterizedTest
    @MethodSource("loads")
    void load_whenAllBoundsAreKept_hasNoViolation(HeapLoad load) throws Exception {
        RunResult result = run(load, Optional.empty()).run();

        assertThat(result.verdict()).as("%s", result).isEqualTo(Verdict.VALID);
    }

    private static ChaosRun run(HeapLoad load, Optional<Pattern> sought) throws IOException {
        HeapLoad.Group clients = load.groups().get(0);
        String options =
                "--minutes " + LOAD.toMinutes() + " --clients " + clients.clients() + " --manner " + clients.manner();
        Scenario scenario = Scenarios.heap(SEED, new HeapDriver(LOAD, load, sought), HEAP, options);
        return new ChaosRun(scenario, Path.of("target/chaos-reports"), System.out);
    }
}
