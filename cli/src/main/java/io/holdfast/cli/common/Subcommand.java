// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.common;

import io.holdfast.protocol.text.Printable;
import io.holdfast.server.remote.CommandFailedException;
import java.io.PrintWriter;
import java.util.Iterator;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Command that prints its result as text or as JSON, and returns an {@link ExitCode}. */
@Command(mixinStandardHelpOptions = true, versionProvider = ReleaseVersion.class)
public abstract class Subcommand implements Callable<Integer> {
    private static final int BUFFER_CHARACTERS = 8_192;
    private static final int BUFFER_ROWS = 1_000;

    private enum Format {
        TEXT,
        JSON
    }

    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli
    protected CommandSpec spec;

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            description = "The format of the result: text or json. Default: text.")
    private Format format = Format.TEXT;

    /**
     * Prints the result to standard output, and returns {@link ExitCode#OK}.
     *
     * @param text the result for people; an empty text prints no line. Pass names through {@link Printable#line}
     * @param data the result for programs; see {@link Json#write}
     * @throws CommandFailedException if standard output is closed
     */
    protected final int print(Object text, @Nullable Object data) {
        return format == Format.JSON ? printJson(data) : printLine(Printable.lines(text.toString()));
    }

    /** Prints a text as it is, unless a terminal would interpret it. Prints any other value as JSON. */
    protected final int printValue(@Nullable Object value) {
        if (format == Format.TEXT && value instanceof String text) {
            return printLine(StandardStreams.isOutputTerminal() ? Printable.lines(text) : text);
        }
        return printJson(value);
    }

    /** Prints a table or a JSON array, and keeps only a part of it in memory. */
    protected final <T> int printRows(TextTable table, Iterator<T> elements, Consumer<T> addRow) {
        if (format == Format.JSON) {
            return printJson(elements);
        }
        do {
            for (int row = 0; row < BUFFER_ROWS && elements.hasNext(); row++) {
                addRow.accept(elements.next());
            }
            printLine(table.drain());
        } while (elements.hasNext());
        return ExitCode.OK;
    }

    private int printJson(@Nullable Object data) {
        StringBuilder buffer = new StringBuilder();
        Json.write(data, piece -> {
            if (buffer.length() >= BUFFER_CHARACTERS) {
                send(buffer.toString());
                buffer.setLength(0);
            }
            buffer.append(piece);
        });
        return printLine(buffer.toString());
    }

    private int printLine(String line) {
        send(line.isEmpty() ? "" : line + System.lineSeparator());
        return ExitCode.OK;
    }

    private void send(String text) {
        PrintWriter out = spec.commandLine().getOut();
        out.print(text);
        if (out.checkError()) {
            throw new CommandFailedException("the result cannot be written to standard output");
        }
    }

    /** Prints a line to standard error. */
    protected final void warn(String line) {
        spec.commandLine().getErr().println("holdfast: " + Printable.line(line));
    }

    /** Returns the exception for wrong arguments. */
    protected final ParameterException usage(String problem) {
        return new ParameterException(spec.commandLine(), problem);
    }
}
