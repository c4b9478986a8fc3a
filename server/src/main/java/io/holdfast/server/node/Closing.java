// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.node;

import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Closes the parts of a node. A part that fails must not keep the ports and the folder in use. */
final class Closing {
    private static final Logger LOG = LoggerFactory.getLogger(Closing.class);

    /** Attempts of a step while the heap is full. The program that has filled it often frees it soon. */
    private static final int ATTEMPTS = 120;

    private static final long PAUSE_NANOS = 500_000_000;

    private Closing() {}

    /** Closes the parts that are not null, and logs their failures. */
    static void inOrder(@Nullable AutoCloseable... parts) {
        for (AutoCloseable part : parts) {
            if (part != null) {
                step(part);
            }
        }
    }

    /** Runs one step, and logs its failure. Needs no heap itself. */
    static void step(AutoCloseable step) {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            try {
                step.close();
                return;
            } catch (OutOfMemoryError e) {
                LockSupport.parkNanos(PAUSE_NANOS);
            } catch (Exception | LinkageError e) {
                LOG.warn("part of the node not closed", e);
                return;
            }
        }
    }
}
