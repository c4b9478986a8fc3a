// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.cluster;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Objects;

/** Compiles the libraries that nodes load with {@code LD_PRELOAD}. */
final class NativeLibrary {

    private NativeLibrary() {}

    /**
     * Compiles the resource {@code name.c} into a folder, and returns the library.
     *
     * @throws IOException if there is no C compiler, or if it fails; the message says which
     */
    static Path compile(String name, Path folder) throws IOException {
        Path source = folder.resolve(name + ".c");
        try (InputStream in = Objects.requireNonNull(NativeLibrary.class.getResourceAsStream(name + ".c"), name)) {
            Files.copy(in, source, StandardCopyOption.REPLACE_EXISTING);
        }
        Path library = folder.resolve(name + ".so").toAbsolutePath();
        SystemCommand.run(
                "cc", "-O2", "-shared", "-fPIC", "-pthread", "-o", library.toString(), source.toString(), "-ldl");
        return library;
    }
}
