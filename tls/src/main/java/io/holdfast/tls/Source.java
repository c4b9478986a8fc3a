// SPDX-License-Identifier: Apache-2.0
package io.holdfast.tls;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Certificates or keys, and the files from which they are read again when these change.
 *
 * @param reader throws an {@link IllegalArgumentException} if a file is not usable
 * @param version returns another value when the content has changed without a change of the files
 * @param <T> the type of the content
 */
record Source<T>(List<Path> files, Supplier<T> reader, Supplier<?> version) {
    Source(List<Path> files, Supplier<T> reader) {
        this(files, reader, () -> 0);
    }

    /** Returns a source that has the content of the supplier's current source. */
    static <T> Source<T> following(Supplier<Source<T>> current) {
        return new Source<>(List.of(), () -> current.get().reader().get(), () -> {
            Source<T> now = current.get();
            return List.of(now, now.stamp());
        });
    }

    static <T> Source<T> fixed(T content) {
        return new Source<>(List.of(), () -> content);
    }

    /** Returns a value that changes when a file is written or replaced. */
    List<Object> stamp() {
        List<Object> stamp = new ArrayList<>(List.of(version.get()));
        for (Path file : files) {
            try {
                BasicFileAttributes now = Files.readAttributes(file, BasicFileAttributes.class);
                stamp.add(List.of(now.lastModifiedTime(), now.size(), String.valueOf(now.fileKey())));
            } catch (IOException e) {
                stamp.add("missing");
            }
        }
        return stamp;
    }
}
