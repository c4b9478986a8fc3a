// SPDX-License-Identifier: Apache-2.0
package io.holdfast.embedded;

import io.holdfast.server.config.HostAddresses;
import io.holdfast.server.raft.RatisTimers;
import io.holdfast.server.threads.NodeThreads;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/** Use of the threads that all nodes of this JVM share. The last use ends them. Safe for any thread. */
final class SharedThreads {
    private static final Duration PATIENCE = Duration.ofSeconds(3);
    private static final Set<SharedThreads> USES = new HashSet<>();

    private SharedThreads() {}

    static SharedThreads use() {
        SharedThreads use = new SharedThreads();
        synchronized (USES) {
            USES.add(use);
        }
        return use;
    }

    /** Ends this use. Idempotent. */
    void release() {
        synchronized (USES) {
            if (USES.remove(this) && USES.isEmpty()) {
                RatisTimers.stop();
                HostAddresses.SYSTEM.release();
                NodeThreads.SHARED.awaitThreads(PATIENCE);
            }
        }
    }
}
