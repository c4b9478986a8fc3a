// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.part;

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Modifier;
import java.net.URISyntaxException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Finds the classes that implement an interface in its package, so that a new part needs no registration. */
public final class Parts {

    private Parts() {}

    /** Returns a new instance of each part, in the order of the names. */
    public static <P extends Part> List<P> all(Class<P> type) {
        return instances(type).stream().sorted(Comparator.comparing(Part::name)).toList();
    }

    /** Returns a new instance of each class whose name ends with that of the interface, in the order of these names. */
    public static <P> List<P> instances(Class<P> type) {
        try {
            List<P> parts = new ArrayList<>();
            for (String name : classNames(type)) {
                Class<?> found = Class.forName(type.getPackageName() + "." + name);
                if (type.isAssignableFrom(found) && !Modifier.isAbstract(found.getModifiers())) {
                    Constructor<?> constructor = found.getDeclaredConstructor();
                    constructor.setAccessible(true);
                    parts.add(type.cast(constructor.newInstance()));
                }
            }
            return parts;
        } catch (IOException | URISyntaxException | ReflectiveOperationException e) {
            throw new IllegalStateException("cannot load the classes of " + type.getPackageName(), e);
        }
    }

    /** Returns the names of all parts, in order. */
    public static List<String> names(Class<? extends Part> type) {
        return all(type).stream().map(Part::name).toList();
    }

    /**
     * Returns a new instance of a part.
     *
     * @throws IllegalArgumentException if no part has the name; the message lists the names
     */
    public static <P extends Part> P named(Class<P> type, String name) {
        return all(type).stream()
                .filter(part -> part.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "There is no " + type.getSimpleName().toLowerCase(Locale.ROOT) + " '" + name + "'. Use one of: "
                                + String.join(", ", names(type)) + "."));
    }

    private static List<String> classNames(Class<?> type) throws IOException, URISyntaxException {
        Path source =
                Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
        String folder = type.getPackageName().replace('.', '/');
        if (Files.isDirectory(source)) {
            return classNames(source.resolve(folder), type.getSimpleName());
        }
        try (FileSystem jar = FileSystems.newFileSystem(source)) {
            return classNames(jar.getPath(folder), type.getSimpleName());
        }
    }

    private static List<String> classNames(Path folder, String suffix) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(suffix + ".class"))
                    .map(name -> name.replace(".class", ""))
                    .sorted()
                    .toList();
        }
    }
}
