// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.dump;

import io.holdfast.protocol.text.TextInput;
import java.io.IOException;

/** The failure of some lines of a dump. Its message begins with their numbers. */
final class LineException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    LineException(long line, IOException cause) {
        super("line " + line + " or a later one " + TextInput.problem(cause), cause);
    }

    private LineException(String lines, RuntimeException cause) {
        super(lines + ": " + String.valueOf(cause.getMessage()).replaceFirst("\\.$", ""), cause);
    }

    /** Returns the failure of a range of lines, unless the cause already names its own. */
    static LineException of(long first, long last, RuntimeException cause) {
        return cause instanceof LineException located
                ? located
                : new LineException(first == last ? "line " + first : "lines " + first + " to " + last, cause);
    }
}
