// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.run;

import io.holdfast.chaos.checker.Checker;
import io.holdfast.chaos.checker.Findings;
import io.holdfast.chaos.checker.Verdict;
import io.holdfast.chaos.history.History;
import io.holdfast.chaos.history.HistoryReader;
import io.holdfast.chaos.schedule.Nemesis;
import io.holdfast.chaos.testbed.Clients;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Prints the state of a run every five seconds, and checks the history while it grows. */
final class Progress implements AutoCloseable {

    /** Time between two checks as a multiple of the time of a check, so that long runs keep their processors. */
    private static final int CHECK_SPACING = 20;

    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final long began = System.nanoTime();
    private final Path history;
    private final List<Checker> rules;
    private long nextCheck = began;
    private volatile List<String> violated = List.of();

    /** @param rules the rules whose violation ends the run */
    Progress(Path history, List<Checker> rules, Clients clients, Nemesis nemesis, PrintStream out) {
        this.history = history;
        this.rules = rules;
        Future<?> unusedChecks = thread.scheduleWithFixedDelay(this::check, 1, 1, TimeUnit.SECONDS);
        Future<?> _ = thread.scheduleWithFixedDelay(() -> print(clients, nemesis, out), 5, 5, TimeUnit.SECONDS);
    }

    private void print(Clients clients, Nemesis nemesis, PrintStream out) {
        out.printf(
                Locale.ROOT,
                "%5d s %,10d calls   slowest wait %4.1f s   violations: %s   %s%n",
                elapsed().toSeconds(),
                clients.acknowledged(),
                Math.max(0, System.nanoTime() - clients.oldestOpen()) / 1e9,
                violated.isEmpty() ? "none" : String.join(", ", violated),
                nemesis.activity());
    }

    private void check() {
        long now = System.nanoTime();
        if (now < nextCheck) {
            return;
        }
        long used = processorNanos();
        try {
            History prefix = HistoryReader.read(history, now);
            violated = rules.stream()
                    .map(rule -> Findings.of(rule, prefix))
                    .filter(findings -> findings.verdict() == Verdict.VIOLATION)
                    .map(findings -> findings.rule().name())
                    .toList();
        } catch (IOException e) {
            // The final check reads the same files, and reports the failure.
        }
        nextCheck = now + CHECK_SPACING * (processorNanos() - used);
    }

    /** Returns the processor time of this thread. On a busy machine, a check mostly waits for a processor. */
    private static long processorNanos() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    }

    Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - began);
    }

    /** Returns the names of the rules that the last check found violated. */
    List<String> violated() {
        return violated;
    }

    @Override
    public void close() {
        thread.shutdown();
    }
}
