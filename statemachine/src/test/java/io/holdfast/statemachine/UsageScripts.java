// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.TextFormat;
import io.holdfast.protocol.v1.Outcome;
import io.holdfast.protocol.v1.PrefixUsage;
import io.holdfast.protocol.v1.UsageReport;
import io.holdfast.statemachine.log.LogItem;

/** Changes the quotas of a script, and reads its usage. Changes are in protobuf's text format. */
public final class UsageScripts {
    private UsageScripts() {}

    /** Returns the item with a change of a user. */
    public static LogItem item(long user, String change) {
        try {
            return TextFormat.parse("request { user: " + user + " quota { " + change + " } }", LogItem.class);
        } catch (TextFormat.ParseException e) {
            throw new AssertionError(change, e);
        }
    }

    /** Applies a change of a user. */
    public static Outcome change(Script script, long user, String change) {
        return script.apply(item(user, change)).requests().get(0).outcome();
    }

    /** Sets a quota. This must succeed. */
    public static void setQuota(Script script, String quota) {
        Outcome outcome = change(script, 0, "set { " + quota + " }");
        assertThat(outcome.hasDone()).as("%s", outcome).isTrue();
    }

    /** Returns the usage of a prefix with few names. */
    public static PrefixUsage usage(Script script, String prefix) {
        try (StateCursor state = script.kernel().openCursor()) {
            return state.usage(prefix, "").getPrefixes(0);
        }
    }

    /** Returns the overview of all prefixes. */
    public static UsageReport overview(Script script) {
        try (StateCursor state = script.kernel().openCursor()) {
            return state.usage();
        }
    }
}
