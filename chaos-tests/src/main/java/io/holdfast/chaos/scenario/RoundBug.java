// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.scenario;

import io.holdfast.chaos.run.Scenario;
import io.holdfast.patches.SourcePatch;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Shortcut in the rounds that confirm reads. The scenario {@code stale} must detect each. */
public enum RoundBug implements Scenario.Control {
    /** The leader needs no reply. */
    NO_MAJORITY("voters.size() / 2 + 1", "1"),

    /** The replies of an earlier round confirm a read, as with the read index of Ratis. */
    EARLIER_REPLIES("fail(current.getAndSet(round));", """
            Round last = current.get();
            if (last != null && last.confirmed.isDone() && !last.confirmed.isCompletedExceptionally()) {
                return last.confirmed;
            }
            fail(current.getAndSet(round));
            """),

    /** A reply counts although it has a later term. */
    ANY_TERM("boolean agrees = votersTerm <= term;", "boolean agrees = true;");

    private final String text;
    private final String instead;

    RoundBug(String text, String instead) {
        this.text = text;
        this.instead = instead;
    }

    @Override
    public String rule() {
        return "fresh-read";
    }

    @Override
    public Path compile(Path folder) throws IOException {
        return SourcePatch.compile(
                List.of(SourcePatch.inServer("transport/LeadershipRounds.java", text, instead)), folder);
    }
}
