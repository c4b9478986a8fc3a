// SPDX-License-Identifier: Apache-2.0
package io.holdfast.compatibility;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The files of the project, for lists that no class has at run time. */
final class Sources {
    static final Path ROOT = Path.of("").toAbsolutePath().getParent().getParent();

    private Sources() {}

    /** Returns the files in and below a folder of the project. */
    static List<Path> files(String folder) {
        try (Stream<Path> files = Files.walk(ROOT.resolve(folder))) {
            return files.filter(Files::isRegularFile).sorted().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the first group of each match in a file, or in all files below a folder. */
    static List<String> find(String path, String regex) {
        return files(path).stream()
                .flatMap(file -> matches(text(file), regex).stream())
                .toList();
    }

    static List<String> matches(String text, String regex) {
        return Pattern.compile(regex)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}
