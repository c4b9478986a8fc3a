// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.metrics;

import com.google.common.base.Ticker;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import java.time.Duration;

/**
 * Limits the log lines of events that a caller can cause thousands of times each second. Within 30 seconds, it admits
 * each event once, and at most {@value #EVENTS} different ones.
 *
 * <p>Safe for any thread.
 */
public final class LogLimit {
    static final int EVENTS = 20;
    static final Duration QUIET = Duration.ofSeconds(30);

    private final Cache<String, Boolean> logged;

    /** Creates a limit that has admitted nothing yet. */
    public LogLimit() {
        this(Ticker.systemTicker());
    }

    LogLimit(Ticker time) {
        this.logged =
                CacheBuilder.newBuilder().ticker(time).expireAfterWrite(QUIET).build();
    }

    /**
     * Returns whether to log an event now.
     *
     * @param event text that is equal for repetitions of the event
     */
    public synchronized boolean admits(String event) {
        logged.cleanUp();
        return logged.size() < EVENTS && logged.asMap().putIfAbsent(event, true) == null;
    }
}
