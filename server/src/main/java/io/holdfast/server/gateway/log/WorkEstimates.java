// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.log;

import io.holdfast.protocol.v1.Command;
import io.holdfast.statemachine.Kinds;
import io.holdfast.statemachine.log.LogItem;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Estimates the work of items, in the units of an entry's budget. The size of an item shows a part of its work. The
 * rest is the mean of recent items with the same session and operation.
 *
 * <p>The thread that applies entries reports the work. Any thread may read estimates.
 */
public final class WorkEstimates {
    /** Number of means, a power of two. An operation of a session replaces another one with the same index. */
    private static final int MEANS = 8_192;

    /** Units of a command without a mean: slightly more than most commands need. */
    private static final int FIRST_COMMAND_UNITS = 40;

    private static final int FIRST_OTHER_UNITS = 10;
    private static final int BYTES_PER_UNIT = 64;
    private static final int ACKNOWLEDGEMENT_UNITS = 4;
    private static final int EXPIRY_UNITS = 60;

    /** Weight of the latest item in a mean. */
    private static final float WEIGHT = 0.125f;

    /** Each element has the high half of its key, and the bits of a float in the low half. */
    private final AtomicLongArray means = new AtomicLongArray(MEANS);

    private volatile long workBeforeItems;

    /** Returns the estimated units of an item, at least 1. */
    public int of(LogItem item) {
        return of(item, key(item));
    }

    /** Returns the same for an item whose key is known. */
    public int of(LogItem item, long key) {
        long stored = means.get(index(key));
        float first = item.hasCommand() ? FIRST_COMMAND_UNITS : FIRST_OTHER_UNITS;
        return 1 + visibleUnits(item) + (int) (belongsTo(stored, key) ? mean(stored) : first);
    }

    /** Notes the units that an item took. */
    public void learn(LogItem item, long key, long work) {
        long stored = means.get(index(key));
        float rest = Math.max(0, work - visibleUnits(item));
        float mean = belongsTo(stored, key) ? mean(stored) + WEIGHT * (rest - mean(stored)) : rest;
        means.lazySet(index(key), (key & 0xFFFF_FFFF_0000_0000L) | Float.floatToRawIntBits(mean));
    }

    /** Notes the units that the last entry used for timers and for the work of earlier entries. */
    public void learnWorkBeforeItems(long work) {
        workBeforeItems = work;
    }

    /**
     * Returns the units that the items of an entry with that budget should have. An eighth of the budget is left for
     * errors of the estimates, because items that exceed it delay all later ones.
     */
    long room(int budget) {
        return Math.max(budget / 4, budget - budget / 8 - workBeforeItems);
    }

    private static int visibleUnits(LogItem item) {
        int acknowledged = item.getCommand().getCommand().getAcknowledgedCount()
                + item.getAcknowledge().getSequencesCount();
        return item.getSerializedSize() / BYTES_PER_UNIT
                + ACKNOWLEDGEMENT_UNITS * acknowledged
                + EXPIRY_UNITS * item.getExpire().getSessionsCount();
    }

    /** Returns a hash whose high half is not 0. Items other than commands have one key for all sessions. */
    public static long key(LogItem item) {
        return key(
                item,
                item.hasCommand()
                        ? Kinds.ALL.describe(item.getCommand().getCommand()).operation()
                        : 0);
    }

    /** Returns the same for an item whose command was described before. */
    static long key(LogItem item, int operation) {
        Command command = item.getCommand().getCommand();
        int kind = command.getOperationCase().getNumber() << 8;
        long key = item.getCommand().getSession() << 24
                ^ (long) (kind | operation) << 8
                ^ item.getItemCase().getNumber();
        long mixed = key * 0x9E3779B97F4A7C15L;
        return (mixed ^ mixed >>> 32) * 0x9E3779B97F4A7C15L | Long.MIN_VALUE;
    }

    private static int index(long key) {
        return (int) (key >>> 19) & (MEANS - 1);
    }

    private static boolean belongsTo(long stored, long key) {
        return stored >>> 32 == key >>> 32;
    }

    private static float mean(long stored) {
        return Float.intBitsToFloat((int) stored);
    }
}
