// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli;

import io.holdfast.cli.common.ExitCode;
import io.holdfast.client.errors.HoldfastException;
import io.holdfast.protocol.text.Printable;
import io.holdfast.server.config.ConfigException;
import io.holdfast.server.node.NodeStartException;
import io.holdfast.server.remote.CommandFailedException;
import java.io.IOException;
import java.net.BindException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * Prints errors as one line on standard error, and converts them to exit codes. Only unexpected errors have a stack
 * trace.
 */
final class ErrorPrinter implements IExecutionExceptionHandler, IParameterExceptionHandler {
    @Override
    public int handleExecutionException(Exception e, CommandLine command, @Nullable ParseResult parsed) {
        if (e instanceof ConfigException || e instanceof NodeStartException || causedByBind(e)) {
            command.getErr().println("holdfast: " + onOneLine(e));
            return ExitCode.UNUSABLE;
        }
        if (e instanceof CommandFailedException || e instanceof HoldfastException || e instanceof IOException) {
            command.getErr().println("holdfast: " + onOneLine(e));
            return ExitCode.FAILED;
        }
        command.getErr().println("holdfast: unexpected error; please report it with the following lines");
        e.printStackTrace(command.getErr());
        return ExitCode.FAILED;
    }

    @Override
    public int handleParseException(ParameterException e, String[] args) {
        CommandLine command = e.getCommandLine();
        command.getErr()
                .println("holdfast: "
                        + (e instanceof UnmatchedArgumentException unmatched ? describe(unmatched) : onOneLine(e)));
        UnmatchedArgumentException.printSuggestions(e, command.getErr());
        command.getErr().println("Try '" + command.getCommandSpec().qualifiedName() + " --help'.");
        return ExitCode.UNUSABLE;
    }

    /**
     * Returns whether another program took a port after the check. The exception of Netty's native transport can only
     * be recognized by its message.
     */
    private static boolean causedByBind(Throwable e) {
        for (Throwable cause = e; cause != null; cause = cause.getCause()) {
            if (cause instanceof BindException
                    || String.valueOf(cause.getMessage()).contains("Address already in use")) {
                return true;
            }
        }
        return false;
    }

    private static String describe(UnmatchedArgumentException e) {
        CommandLine command = e.getCommandLine();
        String argument = "'" + Printable.line(e.getUnmatched().get(0)) + "'";
        if (e.isUnknownOption()) {
            return argument + " is not an option of '"
                    + command.getCommandSpec().qualifiedName() + "'";
        }
        return command.getSubcommands().isEmpty()
                ? "'" + command.getCommandSpec().qualifiedName() + "' takes no further argument; remove " + argument
                : argument + " is not a command; the commands are "
                        + String.join(", ", command.getSubcommands().keySet());
    }

    private static String onOneLine(Throwable e) {
        return Printable.line(message(e));
    }

    private static String message(Throwable e) {
        if (e instanceof NoSuchFileException missing) {
            return missing.getFile() + ": there is no such file or folder";
        }
        if (e instanceof AccessDeniedException denied) {
            return denied.getFile() + ": this user has no permission";
        }
        String message = e.getMessage();
        return message == null ? e.toString() : message.strip().replaceAll("\\s*\\R\\s*", " ");
    }
}
