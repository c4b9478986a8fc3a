// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.world;

import io.holdfast.patches.SourcePatch;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Bug that a test adds to the state machine. It replaces some text of one source file, and compiles the file. The class
 * with the bug is loaded by a class loader of its own, so the state machine needs no switches for tests.
 */
public record SeededBug(String name, Set<Invariant> convictedBy, Class<?> world, List<SourcePatch> patches) {
    public static SeededBug of(String name, Invariant convictedBy, String file, String... textAndInstead) {
        return of(name, Set.of(convictedBy), file, textAndInstead);
    }

    /** Creates a bug that may violate any of several invariants first. */
    public static SeededBug of(String name, Set<Invariant> convictedBy, String file, String... textAndInstead) {
        List<SourcePatch> patches = new ArrayList<>();
        for (int i = 0; i < textAndInstead.length; i += 2) {
            patches.add(SourcePatch.inStateMachine(file, textAndInstead[i], textAndInstead[i + 1]));
        }
        return new SeededBug(name, convictedBy, World.class, patches);
    }

    /** Returns the same bug for another class of worlds. */
    SeededBug in(Class<?> otherWorld) {
        return new SeededBug(name, convictedBy, otherWorld, patches);
    }

    @Override
    public String toString() {
        return name;
    }

    /** Returns a class loader with its own state machine and its own worlds, which have the bug. */
    ClassLoader load(Path folder) throws IOException {
        return new BuggyClasses(SourcePatch.compile(patches, folder));
    }

    /** Loads the classes with the bug, and new copies of all other classes of the state machine and its tests. */
    private static final class BuggyClasses extends ClassLoader {
        private final Path buggy;

        BuggyClasses(Path buggy) {
            super(SeededBug.class.getClassLoader());
            this.buggy = buggy;
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            synchronized (getClassLoadingLock(name)) {
                Class<?> loaded = findLoadedClass(name);
                if (loaded == null && name.startsWith("io.holdfast.statemachine.")) {
                    byte[] bytes = bytes(name.replace('.', '/') + ".class");
                    loaded = defineClass(name, bytes, 0, bytes.length);
                }
                return loaded != null ? loaded : super.loadClass(name, resolve);
            }
        }

        private byte[] bytes(String file) throws ClassNotFoundException {
            try (InputStream original = getParent().getResourceAsStream(file)) {
                if (Files.exists(buggy.resolve(file))) {
                    return Files.readAllBytes(buggy.resolve(file));
                }
                if (original == null) {
                    throw new ClassNotFoundException(file);
                }
                return original.readAllBytes();
            } catch (IOException e) {
                throw new ClassNotFoundException(file, e);
            }
        }
    }
}
