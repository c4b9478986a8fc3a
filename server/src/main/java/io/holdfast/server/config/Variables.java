// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.config;

import java.nio.file.Path;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Replaces references to environment variables in the values of the configuration. The value of a variable is never
 * parsed again. The methods throw an {@link IllegalArgumentException} with a message for users.
 */
record Variables(Map<String, String> environment) {
    /** Pattern of an escaped reference, of a reference, or of the beginning of a malformed one. */
    private static final Pattern REFERENCE = Pattern.compile("\\$\\$\\{|\\$\\{(?:(\\w+)(?::-([^{}]*))?})?");

    /** Pattern of the forms in a path that only a shell expands. */
    private static final Pattern OF_A_SHELL =
            Pattern.compile("^~[^/]+|(?<![^/])(\\$(?!node)[A-Za-z_]\\w*|\\$\\(\\w+\\)|%\\w+%)");

    String expand(String text) {
        return REFERENCE.matcher(text).replaceAll(found -> Matcher.quoteReplacement(value(found, text)));
    }

    private String value(MatchResult reference, String text) {
        if (reference.group().equals("$${")) {
            return "${";
        }
        String name = reference.group(1);
        if (name == null) {
            throw new IllegalArgumentException(
                    "'" + text + "' has a malformed variable; write ${NAME} or ${NAME:-default}");
        }
        String value = environment.getOrDefault(name, "");
        if (value.isEmpty() && reference.group(2) == null) {
            throw new IllegalArgumentException(
                    "the variable " + name + " is not set or empty; set it, or write ${" + name + ":-default}");
        }
        return value.isEmpty() ? reference.group(2) : value;
    }

    /** Replaces the variables of a path, and then a leading {@code ~}. */
    String expandPath(String text) {
        Matcher other = OF_A_SHELL.matcher(text);
        if (other.find()) {
            throw new IllegalArgumentException(
                    "'" + other.group() + "' is not expanded; write ${NAME}, ~/ or the full path");
        }
        String path = expand(text);
        if (!path.equals("~") && !path.startsWith("~/")) {
            return path;
        }
        String home = environment.getOrDefault("HOME", System.getProperty("user.home", ""));
        if (!Path.of(home).isAbsolute()) {
            throw new IllegalArgumentException(
                    "this user has no home folder for '~'; set HOME, or write the full path");
        }
        return home + path.substring(1);
    }
}
