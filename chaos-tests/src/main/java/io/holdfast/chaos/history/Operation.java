// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.history;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * Invocation with its completion, or a note.
 *
 * @param session the session in which the operation began and ended; 0 if these differ
 * @param start the time of the invocation, in nanoseconds since the first record of the history
 * @param end the time of the completion; without one, the end of the process or of the history
 */
public record Operation(
        String worker,
        long session,
        String key,
        String name,
        List<Long> arguments,
        RecordType type,
        List<Long> result,
        long start,
        long end,
        String detail) {

    /** Returns whether the operation has one of the names. */
    public boolean is(String... names) {
        return Arrays.asList(names).contains(name);
    }

    /** Returns whether the operation certainly took effect. */
    public boolean isOk() {
        return type == RecordType.OK;
    }

    /** Returns whether the operation certainly had no effect. */
    public boolean isFailed() {
        return type == RecordType.FAIL;
    }

    /** Returns whether the operation may take effect at any time after its start, or never. */
    public boolean isUnknown() {
        return type == RecordType.INFO || type == RecordType.INVOKE;
    }

    /** Returns whether this operation took effect before the other one began. */
    public boolean precedes(Operation other) {
        return isOk() && end < other.start;
    }

    public long argument(int index) {
        return arguments.get(index);
    }

    public long result(int index) {
        return result.get(index);
    }

    /** Returns the part of the key before the slash. */
    public String workload() {
        return key.substring(0, key.indexOf('/'));
    }

    @Override
    public String toString() {
        return String.format(
                        Locale.ROOT,
                        "%.3f to %.3f s  %s  %s %s%s  %s%s %s",
                        start / 1e9,
                        end / 1e9,
                        worker,
                        key,
                        name,
                        brief(arguments),
                        type == RecordType.INVOKE ? "open" : type.name().toLowerCase(Locale.ROOT),
                        brief(result),
                        detail)
                .strip();
    }

    private static String brief(List<Long> values) {
        if (values.size() > 6) {
            return " (" + values.size() + " values, ending with " + values.subList(values.size() - 4, values.size())
                    + ")";
        }
        return values.isEmpty() ? "" : " " + values;
    }
}
