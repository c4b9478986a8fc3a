// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.watch;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A revision with the id of its cluster, for programs that store the position of a watch. A bare revision may also
 * exist in a new cluster, where a watch would silently continue with unrelated changes.
 *
 * @param clusterId 1 to 256 printable ASCII characters, without spaces
 * @param revision not negative
 */
public record WatchPosition(String clusterId, long revision) {
    private static final Pattern ID = Pattern.compile("[!-~]{1,256}");
    private static final Pattern TEXT = Pattern.compile("([0-9]{1,19})@(" + ID.pattern() + ")");
    private static final int MOST_SHOWN = 300;

    /**
     * Checks the components.
     *
     * @throws IllegalArgumentException if one is out of its range
     */
    public WatchPosition {
        if (!ID.matcher(clusterId).matches()) {
            throw new IllegalArgumentException("This is not the id of a cluster: " + quoted(clusterId));
        }
        if (revision < 0) {
            throw new IllegalArgumentException("The revision is negative: " + revision);
        }
    }

    /**
     * Parses the result of {@link #toString}.
     *
     * @throws IllegalArgumentException if the text has another form
     */
    public static WatchPosition parse(String text) {
        Matcher parts = TEXT.matcher(text);
        long revision = parts.matches() ? Long.parseUnsignedLong(parts.group(1)) : -1;
        if (revision < 0) {
            throw new IllegalArgumentException(
                    "This is not the position of a watch: " + quoted(text) + ". Its form is REVISION@CLUSTER.");
        }
        return new WatchPosition(parts.group(2), revision);
    }

    private static String quoted(String text) {
        return "'" + (text.length() > MOST_SHOWN ? text.substring(0, MOST_SHOWN) + "..." : text) + "'";
    }

    /** Returns {@code REVISION@CLUSTER}. This form is stable, and the same in Python and on the command line. */
    @Override
    public String toString() {
        return revision + "@" + clusterId;
    }
}
