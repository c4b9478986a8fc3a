// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.core;

import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.ReplyOrBuilder;
import io.holdfast.statemachine.log.LogItem;
import io.holdfast.statemachine.store.Rows;
import io.holdfast.statemachine.store.View;
import java.util.List;

/** Exceptions that single commands need from the rules of the kernel. False is safe for a new kind. */
public interface CommandRules {
    /**
     * Returns whether a command only moves stored values, so that no quota refuses it.
     *
     * @param succeeded whether the command is a transaction whose conditions were true
     */
    boolean onlyMoves(Command command, boolean succeeded);

    /** Returns whether a command gets its small result even if its session has too many unacknowledged ones. */
    boolean isAlwaysAnswered(Command command);

    /** Returns whether a command that was just parked waits for nothing but its own work. */
    boolean waitsAlone(View view, Command parked);

    /** Names the rows that unchecked items probably read, and that are often not cached, to {@link Rows#readAhead}. */
    void readAhead(Rows rows, List<LogItem> items);

    /** Returns whether a reply grants something that is usable only later. */
    boolean isDelayed(ReplyOrBuilder reply);
}
