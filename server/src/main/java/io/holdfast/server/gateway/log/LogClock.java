// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.log;

/**
 * Log time on the leader. It continues from the last time in the log, at the pace of the monotonic clock of this
 * machine.
 */
public final class LogClock {
    private final long base;
    private final long since = System.nanoTime();

    public LogClock(long base) {
        this.base = base;
    }

    /** Returns the current log time in nanoseconds. */
    public long now() {
        return base + (System.nanoTime() - since);
    }
}
