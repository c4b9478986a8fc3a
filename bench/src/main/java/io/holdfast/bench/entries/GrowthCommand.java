// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.entries;

import io.holdfast.protocol.v1.DictParameters;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.server.raft.FileTrees;
import io.holdfast.statemachine.log.LogItem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Prints how the cost of a command grows with the number of objects and sessions. The states take turns. */
@Command(
        name = "growth",
        mixinStandardHelpOptions = true,
        showDefaultValues = true,
        description = "Measures the time to apply a put in states of several sizes, and to read a dict after"
                + " many removals, with the state machine alone.")
public final class GrowthCommand implements Callable<Integer> {
    private static final int COMMANDS_PER_ENTRY = 100;
    private static final long WINDOW_NANOS = 500_000_000;

    /** The first case is the base of the ratios. */
    private static final List<Case> CASES = List.of(
            new Case(1_000, 1_000, 10, 10, 100),
            new Case(1_000_000, 1_000, 10, 10, 100),
            new Case(1_000_000, 1_000_000, 10, 10, 100),
            new Case(1_000, 1_000, 2_000, 10, 100),
            new Case(1_000, 1_000, 2_000, 2_000, 100),
            new Case(1_000, 1_000, 10, 10, 10_000));

    @Option(
            names = "--windows",
            paramLabel = "N",
            description = "The number of windows of each case. As many warm up first.")
    private int windows = 12;

    @Option(names = "--used", paramLabel = "N", description = "Compares only that many objects in use with a thousand.")
    private int onlyUsed;

    private final Random random = new Random(1);

    /** Size of a state, and of the part that the commands use at random. */
    private record Case(int objects, int usedObjects, int sessions, int usedSessions, int valueBytes) {}

    /** State with dicts that have one entry each. */
    private record State(Case size, KernelBed bed, List<Long> dicts, List<Long> sessions, List<Double> micros) {}

    @Override
    public Integer call() throws IOException {
        Path folder = Files.createTempDirectory("holdfast-growth-");
        List<State> states = new ArrayList<>();
        try {
            List<Case> cases = onlyUsed > 0 ? List.of(CASES.get(0), new Case(onlyUsed, onlyUsed, 10, 10, 100)) : CASES;
            cases.forEach(size -> states.add(create(size, folder.resolve("store-" + states.size()))));
            for (int i = 0; i < 2 * windows; i++) {
                states.forEach(state -> state.micros().add(window(state)));
            }
            System.out.printf(
                    "%10s %10s %9s %6s %7s %7s  %s%n",
                    "objects", "used", "sessions", "used", "bytes", "micros", "ratio (range)");
            states.forEach(state -> print(state, states.get(0)));
            if (onlyUsed <= 0) {
                ReadsAfterRemovals.print(folder);
            }
        } finally {
            states.forEach(state -> state.bed().close());
            FileTrees.delete(folder);
        }
        return 0;
    }

    private static State create(Case size, Path folder) {
        KernelBed bed = new KernelBed(folder);
        List<Long> sessions =
                Stream.generate(bed::openSession).limit(size.sessions()).toList();
        Parameters.Builder dict = Parameters.newBuilder().setDict(DictParameters.getDefaultInstance());
        List<Long> dicts = Stream.generate(() -> bed.openObject(sessions.get(0), dict))
                .limit(size.objects())
                .toList();
        // The windows are too short to fill the caches, so two further rounds of puts do that.
        bed.fill(
                sessions.get(0),
                size.objects() + 2 * size.usedObjects(),
                i -> Commands.put(dicts.get(i % size.objects()), 0, Commands.binary(size.valueBytes())));
        return new State(size, bed, dicts, sessions, new ArrayList<>());
    }

    /** Returns the microseconds per command. */
    private double window(State state) {
        long end = System.nanoTime() + WINDOW_NANOS;
        double millis = 0;
        long commands = 0;
        while (System.nanoTime() - end < 0) {
            millis += state.bed()
                    .settle(Stream.generate(() -> put(state))
                            .limit(COMMANDS_PER_ENTRY)
                            .toList())
                    .totalMillis();
            commands += COMMANDS_PER_ENTRY;
        }
        return 1_000 * millis / commands;
    }

    private LogItem put(State state) {
        Case size = state.size();
        long dict = pick(state.dicts(), size.usedObjects());
        return state.bed()
                .item(
                        pick(state.sessions(), size.usedSessions()),
                        Commands.put(dict, 0, Commands.binary(size.valueBytes())));
    }

    /** Returns one of the used ids. They are spread evenly over all ids. */
    private long pick(List<Long> ids, int used) {
        return ids.get(random.nextInt(used) * (ids.size() / used));
    }

    private void print(State state, State base) {
        double[] micros = IntStream.range(windows, 2 * windows)
                .mapToDouble(state.micros()::get)
                .sorted()
                .toArray();
        double[] ratios = IntStream.range(windows, 2 * windows)
                .mapToDouble(i -> state.micros().get(i) / base.micros().get(i))
                .sorted()
                .toArray();
        Case size = state.size();
        System.out.printf(
                Locale.ROOT,
                "%,10d %,10d %,9d %,6d %,7d %7.1f  %.2f (%.2f-%.2f)%n",
                size.objects(),
                size.usedObjects(),
                size.sessions(),
                size.usedSessions(),
                size.valueBytes(),
                micros[windows / 2],
                ratios[windows / 2],
                ratios[0],
                ratios[windows - 1]);
    }
}
