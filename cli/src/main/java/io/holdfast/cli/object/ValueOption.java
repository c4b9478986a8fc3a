// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.object;

import io.holdfast.cli.common.StandardStreams;
import io.holdfast.client.value.Typecode;
import io.holdfast.protocol.text.Reals;
import io.holdfast.protocol.text.TextInput;
import io.holdfast.server.json.Fields;
import io.holdfast.server.json.ValueReader;
import java.math.BigInteger;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Converts arguments to keys and values. */
final class ValueOption {
    /** Maximum size of a file. Indented JSON in UTF-16 is several times as large as its value. */
    private static final int FILE_BYTES = 8 << 20;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec = CommandSpec.create();

    @Option(
            names = "--from-file",
            description = "Reads each value from the file that VALUE names. Even without it, - is standard input.")
    private boolean isFile;

    /** Standard input, which several clauses of a transaction may name; null before it is read. */
    private @Nullable String piped;

    @Option(
            names = "--json",
            description = "Reads values as JSON: numbers, true, false, lists and maps. Default: values are texts.")
    private boolean isJson;

    /** Returns the text that an argument stands for: itself, a file, or standard input. */
    String text(String argument) {
        if (!argument.equals("-")) {
            return isFile ? TextInput.bare(StandardStreams.read(Path.of(argument), FILE_BYTES)) : argument;
        }
        // Scripts for earlier releases mean the text "-", and supply no input.
        boolean mayBeLiteral = !isFile && !isJson;
        if (piped == null) {
            piped = mayBeLiteral && StandardStreams.isInputTerminal()
                    ? ""
                    : StandardStreams.read(Path.of(argument), FILE_BYTES, this::reportPiped);
        }
        if (mayBeLiteral && piped.isEmpty()) {
            spec.commandLine()
                    .getErr()
                    .println(
                            "holdfast: nothing was piped in, so the value is the text '-'; --from-file - accepts empty input");
            return argument;
        }
        return TextInput.bare(piped);
    }

    /** Reports the input, because a value that happens to be "-" consumes the rows of a {@code while read} loop. */
    private void reportPiped(int bytes) {
        if (bytes > 0 && !isFile) {
            spec.commandLine()
                    .getErr()
                    .println("holdfast: read " + bytes + (bytes == 1 ? " byte" : " bytes")
                            + " from standard input for the value '-'");
        }
    }

    Object value(String argument) {
        Object value = isJson ? ValueReader.parse(argument) : argument;
        if (value == null) {
            throw new IllegalArgumentException("this command cannot store null; use another value");
        }
        return value;
    }

    /** Returns the argument as the content of a Value, which may be one that stores any value. */
    <T> T content(Typecode<T> typecode, String argument) {
        return typecode.equals(Typecode.ANY) ? typecode.javaType().cast(value(argument)) : cell(typecode, argument);
    }

    static int index(String argument) {
        return Math.toIntExact(cell(Typecode.INT64, argument));
    }

    /** Returns the argument as the content of a typed cell. */
    static <T> T cell(Typecode<T> typecode, String argument) {
        Class<T> type = typecode.javaType();
        String number = argument.strip();
        try {
            if (type != String.class && number.length() > Reals.MAX_CHARACTERS) {
                throw new NumberFormatException("too long");
            }
            if (type == Long.class) {
                return type.cast(Long.valueOf(number));
            }
            if (type == Double.class) {
                return type.cast(Reals.parse(number));
            }
            return type.cast(type == BigInteger.class ? new BigInteger(number) : argument);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(
                    Fields.excerpt(argument) + " is not a " + (type == Double.class ? "" : "whole ")
                            + "number. A dict stores other values: set NAME KEY VALUE",
                    e);
        }
    }
}
