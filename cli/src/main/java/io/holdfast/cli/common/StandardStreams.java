// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.common;

import io.holdfast.protocol.text.TextInput;
import io.holdfast.server.config.ConfigException;
import java.io.Console;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.reflect.Constructor;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.IntConsumer;

/** Standard input and output of this process. An argument names them as {@code -}. */
public final class StandardStreams {
    /** Descriptor to which {@code bin/holdfast} has moved standard output, out of reach of the JVM and its agents. */
    private static final Optional<PrintStream> MOVED_OUTPUT =
            Optional.ofNullable(Integer.getInteger("holdfast.output")).map(StandardStreams::open);

    private StandardStreams() {}

    /** Returns the stream for the data of a command. */
    public static PrintStream output() {
        return MOVED_OUTPUT.orElse(System.out);
    }

    /** Wraps an inherited descriptor. Opening it in /dev/fd would lose its position, and fail for a socket. */
    private static PrintStream open(int descriptor) {
        try {
            Constructor<FileDescriptor> constructor = FileDescriptor.class.getDeclaredConstructor(int.class);
            constructor.setAccessible(true);
            return new PrintStream(
                    new FileOutputStream(constructor.newInstance(descriptor)), true, StandardCharsets.UTF_8);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this JVM cannot write to the file descriptor " + descriptor, e);
        }
    }

    /** Returns whether the argument is {@code -}. A file of that name is {@code ./-}. */
    public static boolean areNamedBy(Path argument) {
        return argument.toString().equals("-");
    }

    /**
     * Returns the text of a file or of standard input.
     *
     * @throws ConfigException if it cannot be read, is no text, or has more than {@code limit} bytes
     */
    public static String read(Path file, int limit) {
        return read(file, limit, count -> {});
    }

    /** Reads in the same way, and reports the number of bytes that standard input had. */
    public static String read(Path file, int limit, IntConsumer piped) {
        try {
            if (!areNamedBy(file)) {
                return TextInput.read(file, limit);
            }
            byte[] bytes = TextInput.bytes(System.in, limit);
            piped.accept(bytes.length);
            return TextInput.decode(bytes);
        } catch (IOException e) {
            throw new ConfigException((areNamedBy(file) ? "standard input" : file) + " " + TextInput.problem(e), e);
        }
    }

    public static boolean isInputTerminal() {
        return isTerminal(0);
    }

    public static boolean isOutputTerminal() {
        return isTerminal(Integer.getInteger("holdfast.output", 1));
    }

    private static boolean isTerminal(int descriptor) {
        try {
            return Files.readSymbolicLink(Path.of("/proc/self/fd/" + descriptor))
                    .toString()
                    .matches("/dev/(pts/|tty|console).*");
        } catch (IOException e) { // the JDK only reports whether both streams are terminals
            return Optional.ofNullable(System.console())
                    .filter(Console::isTerminal)
                    .isPresent();
        }
    }
}
