// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.world;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.holdfast.statemachine.core.EntryContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Detects faults that the kernel has met and undone, and that are visible only in the log of the node. Worlds that run
 * in parallel share the logger, so each of them reads the events of its own thread only.
 */
final class FaultLog implements AutoCloseable {
    private final Logger logger = (Logger) LoggerFactory.getLogger(EntryContext.class);
    private final FirstError error = new FirstError();

    FaultLog() {
        error.start();
        logger.addAppender(error);
    }

    /** Throws a {@link Violation} if there was a fault. */
    void check() {
        if (error.message != null) {
            throw new Violation(Invariant.NO_FAULT, error.message);
        }
    }

    @Override
    public void close() {
        logger.detachAppender(error);
    }

    /** Stores the first error that the thread of this appender logs. */
    private static final class FirstError extends AppenderBase<ILoggingEvent> {
        private final Thread owner = Thread.currentThread();
        private @Nullable String message;

        @Override
        protected void append(ILoggingEvent event) {
            if (Thread.currentThread() == owner && message == null && event.getLevel() == Level.ERROR) {
                message = event.getFormattedMessage();
            }
        }
    }
}
