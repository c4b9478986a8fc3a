// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.admin;

import java.io.IOException;
import java.time.Duration;

/** Waits on a thread of administration for states that other parts do not report. */
final class Polling {
    private static final long POLL_MILLIS = 20;

    /** Condition whose check may fail. */
    interface Check {
        boolean holds() throws IOException;
    }

    private Polling() {}

    /** Waits until the condition holds, and throws an exception with the text if it does not in time. */
    static void until(Duration patience, Check condition, String otherwise) throws IOException {
        long deadline = System.nanoTime() + patience.toNanos();
        while (!condition.holds()) {
            if (System.nanoTime() - deadline >= 0) {
                throw new IOException(otherwise);
            }
            try {
                Thread.sleep(POLL_MILLIS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException("interrupted", e);
            }
        }
    }
}
