// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.heap;

import io.holdfast.patches.SourcePatch;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A bound of the nodes that a seeded bug removes, by replacing text in source files.
 *
 * @param load the clients that exceed the bound
 * @param violation a pattern in the violation that the run must report
 * @param patches the replacements in all mechanisms that keep the bound
 */
record BrokenBound(String name, HeapLoad load, Pattern violation, List<SourcePatch> patches) {

    static BrokenBound of(String name, HeapLoad load, String violation, SourcePatch... patches) {
        return new BrokenBound(name, load, Pattern.compile(violation), List.of(patches));
    }

    /** Compiles the changed files, and returns the folder of their classes. */
    Path compile(Path folder) throws IOException {
        return SourcePatch.compile(patches, folder);
    }

    @Override
    public String toString() {
        return name;
    }
}
