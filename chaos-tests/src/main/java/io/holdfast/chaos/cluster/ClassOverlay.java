// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.jspecify.annotations.Nullable;

/**
 * Java agent that loads the classes of a folder instead of those of the class path. A folder at the beginning of the
 * class path would do that too, but the node could not use its archive of classes then.
 */
public final class ClassOverlay implements ClassFileTransformer {
    private final Path folder;

    private ClassOverlay(Path folder) {
        this.folder = folder;
    }

    /** Writes the jar of the agent into the folder, and returns the option for the JVM. */
    static String option(Path folder) {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
        manifest.getMainAttributes().putValue("Premain-Class", ClassOverlay.class.getName());
        manifest.getMainAttributes().putValue("Class-Path", "./"); // for nested classes that a patch adds
        Path jar = folder.resolve("overlay.jar");
        try {
            new JarOutputStream(Files.newOutputStream(jar), manifest).close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return "-javaagent:" + jar + "=" + folder;
    }

    public static void premain(String folder, Instrumentation jvm) {
        jvm.addTransformer(new ClassOverlay(Path.of(folder)));
    }

    @Override
    public byte @Nullable [] transform(
            ClassLoader loader, @Nullable String name, Class<?> redefined, ProtectionDomain domain, byte[] original) {
        if (name == null || !name.startsWith("io/holdfast/")) {
            return null;
        }
        Path file = folder.resolve(name + ".class");
        try {
            return Files.exists(file) ? Files.readAllBytes(file) : null;
        } catch (IOException e) {
            return new byte[1]; // fails the node, whereas the JVM would ignore an exception
        }
    }
}
