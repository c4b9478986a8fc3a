// SPDX-License-Identifier: Apache-2.0
package io.holdfast.checks;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds Javadoc summaries that are fragments, by their first word.
 *
 * <p>A summary says what the element is or does, so it opens with a verb ("Returns the …") or a noun ("Upper bound on
 * …"). One that opens with a word of this list is a clause without its subject or verb ("What a queue is in.") or a
 * sentence whose subject the reader has to find ("It waits.").
 */
final class JavadocSummaries {
    static final Set<String> OPENERS = Set.of(
            // question words
            "What",
            "Who",
            "Whom",
            "Whose",
            "Whoever",
            "Whatever",
            "Whether",
            "Which",
            "How",
            "However",
            "When",
            "Where",
            "Why",
            // conjunctions and prepositions
            "As",
            "By",
            "For",
            "If",
            "In",
            "Of",
            "So",
            "To",
            "With",
            // pronouns
            "It",
            "Its",
            "Nobody",
            "Nothing",
            "Somebody",
            "Someone",
            "Something",
            "That",
            "They",
            "Those",
            // verbs without a subject that do not say what the element does
            "Is",
            "Not",
            "Told");

    private static final Pattern COMMENT = Pattern.compile("^[ \\t]*/\\*\\*[\\s*]*(\\w+)([^\\n]*)", Pattern.MULTILINE);

    private JavadocSummaries() {}

    /** Returns each fragment in a Java file, as {@code line: beginning of the summary}. */
    static List<String> fragments(String source) {
        List<String> found = new ArrayList<>();
        Matcher comment = COMMENT.matcher(source);
        while (comment.find()) {
            if (OPENERS.contains(comment.group(1))) {
                long line = source.substring(0, comment.start(1)).lines().count();
                found.add(line + ": " + comment.group(1) + comment.group(2));
            }
        }
        return found;
    }
}
