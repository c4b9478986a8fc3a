// SPDX-License-Identifier: Apache-2.0
package io.holdfast.checks;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Javadoc summaries of all modules say what the element is or does. */
class JavadocSummariesTest {
    @Test
    void noFile_hasASummaryThatIsAFragment() {
        assertThat(SourceTree.violations(".java", (path, source) -> JavadocSummaries.fragments(source)))
                .as("summaries that begin neither with a verb (\"Returns the …\") nor a noun (\"Upper bound on …\")")
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/** What a queue is in. */",
                "/** Who waits, and since when. */",
                "/** Whoever holds the lock. */",
                "/** Whether it is free. */",
                "/** How a client is to be. */",
                "/** When it ends. */",
                "/** Where the row is. */",
                "/** Those that wait. */",
                "/** That the lock is fair. */",
                "/** Of the session. */",
                "/** So many permits. */",
                "    /**\n     * What a queue is in.\n     *\n     * @return the state\n     */"
            })
    void fragment_isFound(String comment) {
        assertThat(JavadocSummaries.fragments("class A {}\n" + comment)).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/** Returns what the queue contains. */",
                "/** State of a queue, as returned by inspect. */",
                "/** {@code True} if the lock is free. */",
                "/** Whatsoever. */",
                "// What this comment says is not a summary.",
                "/* Nor is this. */"
            })
    void phraseAndPlainComment_arePassed(String comment) {
        assertThat(JavadocSummaries.fragments(comment)).isEmpty();
    }
}
