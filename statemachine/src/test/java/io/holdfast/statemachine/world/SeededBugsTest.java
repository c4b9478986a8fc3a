// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.world;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.patches.SourcePatch;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.statemachine.Kinds;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.LoggerFactory;

/**
 * Tests that worlds detect bugs. For each {@link SeededBug}, one of the seeds must violate an invariant of the bug.
 * Most bugs need no more seeds than {@link WorldTest} and {@link MoreWorldsIT} have. A bug that needs a rare
 * combination of events may take up to five times as many. {@link KnownSeeds} has the seed to try first.
 *
 * <p>Bugs run in parallel, as {@code junit-platform.properties} defines. Each has a folder, a class loader and worlds
 * of its own. {@code -Dbug=N} runs only the bugs whose names contain N.
 */
class SeededBugsTest {
    private static final int SEEDS = 1_000;
    private static final Path SOURCES = Path.of("src/test/java");

    /** Returns the bugs of the method {@code all} of each class {@code BugsOf…}, in any package. */
    private static List<SeededBug> all() throws IOException, ReflectiveOperationException {
        List<SeededBug> bugs = new ArrayList<>();
        try (Stream<Path> files = Files.find(
                SOURCES,
                Integer.MAX_VALUE,
                (file, any) -> file.getFileName().toString().startsWith("BugsOf"))) {
            for (Path file : files.sorted().toList()) {
                String name =
                        SOURCES.relativize(file).toString().replace(".java", "").replace(File.separatorChar, '.');
                Method all = Class.forName(name).getDeclaredMethod("all");
                all.setAccessible(true);
                ((List<?>) all.invoke(null)).forEach(bug -> bugs.add((SeededBug) bug));
            }
        }
        return bugs;
    }

    static Stream<SeededBug> bugs() throws IOException, ReflectiveOperationException {
        return all().stream().filter(bug -> bug.name().contains(System.getProperty("bug", "")));
    }

    /**
     * Initializes SLF4J. Until that is done, other threads get substitutes of loggers, but {@link FaultLog} needs the
     * real ones.
     */
    @BeforeAll
    static void initializeLogging() {
        LoggerFactory.getILoggerFactory();
    }

    @ParameterizedTest
    @MethodSource("bugs")
    void bug_matchesItsSource(SeededBug bug) throws IOException {
        assertThat(SourcePatch.apply(bug.patches())).isNotEmpty();
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"KIND_UNSPECIFIED", "UNRECOGNIZED"})
    void packageOfAKind_hasABug(Kind kind) throws IOException, ReflectiveOperationException {
        String name = Kinds.ALL.of(kind).getClass().getPackageName();
        String folder = name.substring(name.lastIndexOf('.') + 1) + "/";

        assertThat(all().stream().flatMap(bug -> bug.patches().stream()))
                .withFailMessage("%s needs a class BugsOf… with a bug in a file of %s", kind, name)
                .anyMatch(patch -> patch.file().startsWith(folder));
    }

    @Tag("nightly")
    @ParameterizedTest
    @MethodSource("bugs")
    @Execution(ExecutionMode.CONCURRENT)
    void worlds_convict(SeededBug bug, @TempDir Path folder) throws IOException, ReflectiveOperationException {
        Class<?> world = bug.load(folder).loadClass(bug.world().getName());
        Method violated = world.getMethod("violated", long.class, int.class);
        Set<Invariant> seen = EnumSet.noneOf(Invariant.class);
        for (long seed : KnownSeeds.inOrder(bug.name(), SEEDS).toArray()) {
            String invariant = (String) violated.invoke(null, seed, Worlds.STEPS);
            if (!invariant.isEmpty()) {
                seen.add(Invariant.valueOf(invariant));
            }
            if (!Collections.disjoint(seen, bug.convictedBy())) {
                KnownSeeds.found(bug.name(), seed);
                return; // other violations may come first by chance
            }
        }
        throw new AssertionError(
                "none of " + SEEDS + " worlds has detected that " + bug + ", but they detected " + seen);
    }
}
