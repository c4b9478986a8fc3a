// SPDX-License-Identifier: Apache-2.0
package io.holdfast.protocol.text;

import java.util.HexFormat;
import java.util.regex.Pattern;

/** Escapes the characters of users' texts that end a line, control a terminal, or reverse the text. */
public final class Printable {
    private static final String CONTROLS = "\\p{Cc}\\p{Cs}\\x{2028}-\\x{202E}\\x{2066}-\\x{2069}";
    private static final Pattern ALL = Pattern.compile("[" + CONTROLS + "]");
    private static final Pattern EXCEPT_LAYOUT = Pattern.compile("[" + CONTROLS + "&&[^\\n\\t]]");

    private Printable() {}

    /** Returns the text as one line. Backslashes stay, so a second call changes nothing. */
    public static String line(String text) {
        return escape(
                ALL,
                text.replace("\n", "\\n")
                        .replace("\r", "\\r")
                        .replace("\t", "\\t")
                        .replace("\0", "\\0"));
    }

    /** Returns the text with its line breaks and tabs. JSON keeps its meaning. */
    public static String lines(String text) {
        return escape(EXCEPT_LAYOUT, text.replace("\r\n", "\n"));
    }

    private static String escape(Pattern controls, String text) {
        if (isPlain(text)) { // the pattern is slow, and each answer of the HTTP API comes here
            return text;
        }
        return controls.matcher(text)
                .replaceAll(found -> "\\\\u"
                        + HexFormat.of()
                                .withUpperCase()
                                .toHexDigits(found.group().charAt(0)));
    }

    private static boolean isPlain(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) < ' ' || text.charAt(i) > '~') {
                return false;
            }
        }
        return true;
    }
}
