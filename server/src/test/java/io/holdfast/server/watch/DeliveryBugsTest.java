// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.watch;

import static io.holdfast.patches.SourcePatch.inServer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.patches.SourcePatch;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Plants the bugs that a chaos run does not reach reliably, and requires that {@link WatchesTest} detects them. */
class DeliveryBugsTest {
    /** @param test the method that must fail */
    record Bug(String test, SourcePatch patch) {}

    static List<Bug> bugs() {
        return List.of(
                new Bug(
                        "starvedWatcher_holdsOneMessage_andLaterGetsAllEventsFromTheStore",
                        inServer(
                                "Watcher.java",
                                "if (page == null && round.head().page().continues(position)) {",
                                "if (page == null) {")),
                new Bug(
                        "revokedRight_endsTheWatch_beforeTheNextEvent",
                        inServer("Watcher.java", "if (policy == allowedBy) {", "if (allowedBy != null) {")),
                new Bug(
                        "nodeThatIsBehind_sendsNoOldEventsAndNoOldProgress",
                        inServer("WatchGroup.java", "Math.max(position, revision)", "revision")),
                new Bug(
                        "feedThatLapsesAndReturns_endsItsWatches",
                        inServer(
                                "Watcher.java",
                                "if (gap != null) {",
                                "if (gap != null && sentAt == 0 && owesMessage) {")));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("bugs")
    void bug_matchesTheSources(Bug bug) throws IOException {
        assertThat(SourcePatch.apply(List.of(bug.patch()))).isNotEmpty();
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("bugs")
    @Tag("nightly")
    void bug_isDetected(Bug bug, @TempDir Path folder) throws Exception {
        Class<?> type =
                new Patched(SourcePatch.compile(List.of(bug.patch()), folder)).loadClass(WatchesTest.class.getName());
        Constructor<?> constructor = type.getDeclaredConstructor();
        Method test = type.getDeclaredMethod(bug.test());
        Method close = type.getDeclaredMethod("close");
        List.of(constructor, test, close).forEach(member -> member.setAccessible(true));
        Object instance = constructor.newInstance();
        try {
            assertThatThrownBy(() -> test.invoke(instance)).cause().isInstanceOf(AssertionError.class);
        } finally {
            close.invoke(instance);
        }
    }

    /** Loads this package again, and prefers the classes in a folder. */
    private static final class Patched extends ClassLoader {
        private final Path classes;

        Patched(Path classes) {
            super(DeliveryBugsTest.class.getClassLoader());
            this.classes = classes;
        }

        @Override
        protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (!name.startsWith(Watches.class.getPackageName() + ".")) {
                return super.loadClass(name, resolve);
            }
            Class<?> loaded = findLoadedClass(name);
            if (loaded != null) {
                return loaded;
            }
            String file = name.replace('.', '/') + ".class";
            Path patched = classes.resolve(file);
            try (InputStream in = Files.exists(patched)
                    ? Files.newInputStream(patched)
                    : getParent().getResourceAsStream(file)) {
                if (in == null) {
                    throw new ClassNotFoundException(name);
                }
                byte[] bytes = in.readAllBytes();
                return defineClass(name, bytes, 0, bytes.length);
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }
    }
}
