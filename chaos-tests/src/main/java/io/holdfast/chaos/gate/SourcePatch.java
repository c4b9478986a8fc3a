// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.gate;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;

/**
 * Replacement of a text that occurs once in a source file of the nodes. This module contains copies of these sources as
 * resources, so the product needs no switch for a bug.
 *
 * @param file the path of the source file below {@code io/holdfast}
 */
public record SourcePatch(String file, String text, String instead) {

    public static SourcePatch inServer(String file, String text, String instead) {
        return new SourcePatch("server/" + file, text, instead);
    }

    public static SourcePatch inStateMachine(String file, String text, String instead) {
        return new SourcePatch("statemachine/" + file, text, instead);
    }

    /**
     * Compiles the patched files in a folder, and returns the folder of their classes.
     *
     * @throws IOException if a text does not occur exactly once, or if the result does not compile
     */
    public static Path compile(List<SourcePatch> patches, Path folder) throws IOException {
        Map<String, String> sources = apply(patches);
        Path classes = Files.createDirectories(folder.resolve("classes"));
        List<String> arguments = new ArrayList<>(List.of(
                "-proc:none",
                "-nowarn",
                "-encoding",
                "UTF-8",
                "-d",
                classes.toString(),
                "-cp",
                System.getProperty("java.class.path")));
        for (Map.Entry<String, String> source : sources.entrySet()) {
            arguments.add(
                    Files.writeString(folder.resolve(Path.of(source.getKey()).getFileName()), source.getValue())
                            .toString());
        }
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        if (compiler == null) {
            throw new IOException("This Java has no compiler, which planted bugs need. Use a JDK.");
        }
        ByteArrayOutputStream messages = new ByteArrayOutputStream();
        if (compiler.run(null, messages, messages, arguments.toArray(String[]::new)) != 0) {
            throw new IOException("The planted bug does not compile: " + messages.toString(StandardCharsets.UTF_8));
        }
        return classes;
    }

    /**
     * Returns the patched sources by their paths.
     *
     * @throws IOException if a text does not occur exactly once
     */
    static Map<String, String> apply(List<SourcePatch> patches) throws IOException {
        Map<String, String> sources = new TreeMap<>();
        for (SourcePatch patch : patches) {
            sources.put(patch.file, patch.applyTo(sources.getOrDefault(patch.file, patch.original())));
        }
        return sources;
    }

    private String original() throws IOException {
        try (InputStream in = SourcePatch.class.getResourceAsStream("/node-sources/io/holdfast/" + file)) {
            return new String(Objects.requireNonNull(in, file).readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private String applyTo(String source) throws IOException {
        int at = source.indexOf(text);
        if (at < 0 || source.indexOf(text, at + 1) >= 0) {
            throw new IOException("A planted bug no longer matches. " + file + " must contain this text once: " + text);
        }
        return source.replace(text, instead);
    }
}
