// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.object;

import io.holdfast.cli.common.Json;
import io.holdfast.client.value.Typecode;
import java.math.BigInteger;
import picocli.CommandLine.Option;

/** Converts arguments to keys and values. */
final class ValueOption {
    @Option(
            names = "--json",
            description = "Reads values as JSON: numbers, true, false, lists and maps. Default: values are texts.")
    private boolean isJson;

    Object value(String argument) {
        Object value = isJson ? Json.read(argument) : argument;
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
        try {
            if (type == Long.class) {
                return type.cast(Long.valueOf(argument));
            }
            if (type == Double.class) {
                return type.cast(Double.valueOf(argument));
            }
            return type.cast(type == BigInteger.class ? new BigInteger(argument) : argument);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(
                    "'" + argument + "' is not a " + (type == Double.class ? "" : "whole ")
                            + "number. A dict stores other values: set NAME KEY VALUE",
                    e);
        }
    }
}
