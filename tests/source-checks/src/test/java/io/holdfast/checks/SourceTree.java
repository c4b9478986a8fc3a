// SPDX-License-Identifier: Apache-2.0
package io.holdfast.checks;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;

/** The source files and documents of all modules, without generated files. */
final class SourceTree {
    static final Path ROOT = Path.of("").toAbsolutePath().getParent().getParent();

    private SourceTree() {}

    /** Returns the text of each file with that ending, by its path below the root, with slashes. */
    static Map<String, String> read(String ending) {
        Map<String, String> texts = new TreeMap<>();
        try {
            Files.walkFileTree(ROOT, new SimpleFileVisitor<>() {
                @Override
                public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                    return isSkipped(folder) ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                    if (file.toString().endsWith(ending)) {
                        texts.put(ROOT.relativize(file).toString().replace('\\', '/'), Files.readString(file));
                    }
                    return FileVisitResult.CONTINUE;
                }
            });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return texts;
    }

    /** Returns what a rule finds in each file with that ending, by path, without files in which it finds nothing. */
    static Map<String, List<String>> violations(String ending, BiFunction<String, String, List<String>> rule) {
        Map<String, List<String>> found = new TreeMap<>();
        read(ending).forEach((path, text) -> found.put(path, rule.apply(path, text)));
        found.values().removeIf(List::isEmpty);
        return found;
    }

    private static boolean isSkipped(Path folder) {
        String name = folder.getFileName().toString();
        return !folder.equals(ROOT)
                && (name.startsWith(".") || List.of("target", "data").contains(name));
    }
}
