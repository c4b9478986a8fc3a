// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.world;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Seeds that detected {@link SeededBug}s in an earlier run, so that most bugs need one world. Each package may have a
 * resource {@code seeds-of-bugs.txt}. A line is the seed, a space and the name of the bug.
 *
 * <p>The list only saves time. If a change moves a seed, all other seeds are tried. Each run writes the seeds that it
 * found to {@code target/seeds-of-bugs.txt}, whose lines can replace those of the resources.
 */
final class KnownSeeds {
    private static final String NAME = "seeds-of-bugs.txt";
    private static final Map<String, Long> KNOWN = read();
    private static final Map<String, Long> FOUND = new TreeMap<>();

    private KnownSeeds() {}

    /** Returns the seeds from 0 to a bound, the known one of that bug first. */
    static LongStream inOrder(String bug, long bound) {
        Long known = KNOWN.get(bug);
        LongStream all = LongStream.range(0, bound);
        return known == null ? all : LongStream.concat(LongStream.of(known), all.filter(seed -> seed != known));
    }

    static synchronized void found(String bug, long seed) {
        FOUND.put(bug, seed);
        String lines = FOUND.entrySet().stream()
                .map(each -> each.getValue() + " " + each.getKey() + "\n")
                .collect(Collectors.joining());
        try {
            Files.writeString(Path.of("target", NAME), lines);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Map<String, Long> read() {
        Map<String, Long> known = new TreeMap<>();
        try (Stream<Path> files = Files.walk(Path.of("src/test/resources"))) {
            for (Path file : files.filter(each -> each.endsWith(NAME)).sorted().toList()) {
                Files.readAllLines(file).stream()
                        .map(line -> line.split(" ", 2))
                        .forEach(parts -> known.put(parts[1], Long.valueOf(parts[0])));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return known;
    }
}
