// SPDX-License-Identifier: Apache-2.0
package io.holdfast.patches;

import java.io.IOException;
import java.io.StringWriter;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;

/**
 * Replacement of a text that occurs once in a source file of the product, with any white space. The caller's module
 * contains copies of these sources as resources below {@code node-sources}, so the product needs no switch for a bug.
 *
 * @param module the package below {@code io.holdfast} that contains the class at any depth
 * @param file the name of the source file; folders before it are ignored, so that the class may move
 */
public record SourcePatch(String module, String file, String text, String instead) {
    private static final String SOURCES = "/node-sources";

    /** File manager for all compilations. It caches the contents of jars, and supports one thread at a time. */
    private static @Nullable StandardJavaFileManager files;

    public static SourcePatch inServer(String file, String text, String instead) {
        return new SourcePatch("server", file, text, instead);
    }

    public static SourcePatch inStateMachine(String file, String text, String instead) {
        return new SourcePatch("statemachine", file, text, instead);
    }

    public static SourcePatch inClient(String file, String text, String instead) {
        return new SourcePatch("client", file, text, instead);
    }

    /**
     * Compiles the patched files in a folder, and returns the folder of their classes.
     *
     * @throws IOException if a patch does not {@linkplain #apply apply}, or if the result does not compile
     */
    public static synchronized Path compile(List<SourcePatch> patches, Path folder) throws IOException {
        Path classes = Files.createDirectories(folder.resolve("classes"));
        List<Path> sources = new ArrayList<>();
        for (Map.Entry<String, String> source : apply(patches).entrySet()) {
            sources.add(Files.writeString(
                    folder.resolve(Path.of(source.getKey()).getFileName()),
                    relocated(source.getKey(), source.getValue())));
        }
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        if (compiler == null) {
            throw new IOException("This Java has no compiler, which planted bugs need. Use a JDK.");
        }
        if (files == null) {
            files = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8);
        }
        List<String> options = List.of(
                "-proc:none", "-nowarn", "-d", classes.toString(), "-cp", System.getProperty("java.class.path"));
        StringWriter messages = new StringWriter();
        if (!compiler.getTask(messages, files, null, options, null, files.getJavaFileObjectsFromPaths(sources))
                .call()) {
            throw new IOException("The planted bug does not compile: " + messages);
        }
        return classes;
    }

    /** Adapts a source of the client to its jar, which has its own copies of the libraries, if that is in use. */
    private static String relocated(String path, String source) {
        boolean isShaded = path.startsWith("io/holdfast/client/")
                && SourcePatch.class.getResource("/io/holdfast/client/shaded/protocol/v1/Command.class") != null;
        return isShaded
                ? source.replaceAll(
                        "\\b(?:io\\.holdfast\\.(protocol|tls)|(io\\.grpc|com\\.google))\\.",
                        "io.holdfast.client.shaded.$1$2.")
                : source;
    }

    /**
     * Returns the patched sources by their paths.
     *
     * @throws IOException if a file or text does not occur exactly once, or if a patch changes nothing
     */
    public static synchronized Map<String, String> apply(List<SourcePatch> patches) throws IOException {
        URI root = URI.create(Objects.requireNonNull(SourcePatch.class.getResource(SOURCES), SOURCES)
                .toString());
        Map<String, String> sources = new TreeMap<>();
        try (FileSystem jar = root.getScheme().equals("jar") ? FileSystems.newFileSystem(root, Map.of()) : null) {
            Path folder = jar == null ? Path.of(root) : jar.getPath(SOURCES);
            for (SourcePatch patch : patches) {
                String path = patch.findIn(folder);
                sources.put(path, patch.applyTo(sources.getOrDefault(path, Files.readString(folder.resolve(path)))));
            }
        }
        return sources;
    }

    private String findIn(Path folder) throws IOException {
        String name = file.substring(file.lastIndexOf('/') + 1);
        try (Stream<Path> all = Files.walk(folder.resolve("io/holdfast/" + module))) {
            List<String> found = all.filter(path -> path.endsWith(name))
                    .map(path -> folder.relativize(path).toString().replace('\\', '/'))
                    // Maven leaves the old copy of a source that has moved, but deletes its class.
                    .filter(path -> SourcePatch.class.getResource("/" + path.replace(".java", ".class")) != null)
                    .toList();
            if (found.size() != 1) {
                throw new IOException("A planted bug needs one " + name + " in " + module + ", but found " + found);
            }
            return found.get(0);
        }
    }

    private String applyTo(String source) throws IOException {
        String anyWhiteSpace = text.chars()
                .filter(character -> !Character.isWhitespace(character))
                .mapToObj(character -> Pattern.quote(Character.toString(character)))
                .collect(Collectors.joining("\\s*"));
        List<MatchResult> found =
                Pattern.compile(anyWhiteSpace).matcher(source).results().toList();
        if (found.size() != 1) {
            throw new IOException("A planted bug no longer matches. " + file + " must contain this text once, not "
                    + found.size() + " times: " + text);
        }
        if (instead.matches("\\s*" + anyWhiteSpace + "\\s*")) {
            throw new IOException("A planted bug changes nothing in " + file + ": " + text);
        }
        return source.substring(0, found.get(0).start())
                + instead
                + source.substring(found.get(0).end());
    }
}
