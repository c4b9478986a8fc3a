// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.common;

import io.holdfast.protocol.text.TextInput;
import io.holdfast.server.config.ConfigException;
import java.io.Console;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Standard input and output of this process. An argument names them as {@code -}. */
public final class StandardStreams {
    private StandardStreams() {}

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
        try {
            return areNamedBy(file) ? TextInput.decode(TextInput.bytes(System.in, limit)) : TextInput.read(file, limit);
        } catch (IOException e) {
            throw new ConfigException((areNamedBy(file) ? "standard input" : file) + " " + TextInput.problem(e), e);
        }
    }

    public static boolean isInputTerminal() {
        return isTerminal(0);
    }

    public static boolean isOutputTerminal() {
        return isTerminal(1);
    }

    private static boolean isTerminal(int descriptor) {
        try {
            return Files.readSymbolicLink(Path.of("/proc/self/fd/" + descriptor))
                    .toString()
                    .matches("/dev/(pts/|tty|console).*");
        } catch (IOException e) { // the JDK only reports whether both streams are terminals
            return Optional.ofNullable(System.console())
                    .filter(StandardStreams::isTerminal)
                    .isPresent();
        }
    }

    private static boolean isTerminal(Console console) {
        try {
            return (boolean) Console.class.getMethod("isTerminal").invoke(console);
        } catch (ReflectiveOperationException e) {
            return true; // before JDK 22, only a terminal has a console
        }
    }
}
