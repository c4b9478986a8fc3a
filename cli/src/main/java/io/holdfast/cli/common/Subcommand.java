// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.common;

import io.holdfast.server.remote.CommandFailedException;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Command that prints its result as text or as JSON, and returns an {@link ExitCode}. */
@Command(mixinStandardHelpOptions = true, versionProvider = ReleaseVersion.class)
public abstract class Subcommand implements Callable<Integer> {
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
     * @param text the result for people; an empty text prints no line
     * @param data the result for programs; see {@link Json#write}
     * @throws CommandFailedException if standard output is closed
     */
    protected final int print(Object text, @Nullable Object data) {
        String result = format == Format.JSON ? Json.write(data) : text.toString();
        PrintWriter out = spec.commandLine().getOut();
        if (!result.isEmpty()) {
            out.println(result);
        }
        if (out.checkError()) {
            throw new CommandFailedException("the result cannot be written to standard output");
        }
        return ExitCode.OK;
    }

    /** Prints a line to standard error. */
    protected final void warn(String line) {
        spec.commandLine().getErr().println("holdfast: " + line);
    }

    /** Returns the exception for wrong arguments. */
    protected final ParameterException usage(String problem) {
        return new ParameterException(spec.commandLine(), problem);
    }
}
