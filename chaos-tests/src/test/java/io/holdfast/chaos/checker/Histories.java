// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.checker;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.chaos.history.History;
import io.holdfast.chaos.history.Operation;
import io.holdfast.chaos.history.RecordType;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses histories for tests. */
final class Histories {

    private static final Pattern FORM =
            Pattern.compile("(\\d+)-(\\d+) (\\w) (?:(run/\\w+):)?([\\w-]+)(?:\\((.*)\\))?(?:=(.*)| (\\w+))?");

    private Histories() {}

    /**
     * Returns the history of one object. Semicolons separate operations such as {@code 1-2 a cas(0,5)=1} and {@code 3-4
     * b write(6) info}: the interval in seconds, the worker, the call, and the result or the type.
     */
    static History parse(String workload, String text) {
        return new History(Arrays.stream(text.split(";"))
                .map(each -> operation(workload, each.strip()))
                .toList());
    }

    private static Operation operation(String workload, String text) {
        Matcher parts = FORM.matcher(text);
        assertThat(parts.matches()).as(text).isTrue();
        RecordType type = parts.group(8) == null
                ? RecordType.OK
                : RecordType.valueOf(parts.group(8).toUpperCase(Locale.ROOT));
        return new Operation(
                parts.group(3),
                parts.group(3).charAt(0) - 'a' + 1,
                Objects.requireNonNullElse(parts.group(4), workload + "/x"),
                parts.group(5),
                numbers(parts.group(6)),
                type,
                numbers(parts.group(7)),
                nanos(parts.group(1)),
                nanos(parts.group(2)),
                parts.group(5));
    }

    private static long nanos(String seconds) {
        return TimeUnit.SECONDS.toNanos(Long.parseLong(seconds));
    }

    private static List<Long> numbers(String text) {
        return text == null
                ? List.of()
                : Arrays.stream(text.split(",")).map(Long::valueOf).toList();
    }
}
