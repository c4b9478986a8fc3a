// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import java.lang.reflect.Field;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLog;
import org.apache.ratis.util.AwaitToRun;

/**
 * Thread with which Ratis drops segments from its cache, for example when a term begins.
 *
 * <p>Ratis waits for the end of this thread while it holds the lock of the log. If the thread has just been woken, it
 * waits for that lock, and the node never stops. Only a private field can end the thread earlier.
 */
final class CacheEviction {
    private static final String FIELD = "cacheEviction";

    private CacheEviction() {}

    /** Ends the thread, and blocks until it has ended. Call this method before the server is closed. */
    static void stop(RaftServer.Division division) {
        try {
            Field thread = SegmentedRaftLog.class.getDeclaredField(FIELD);
            thread.setAccessible(true);
            ((AwaitToRun) thread.get(division.getRaftLog())).close();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this version of Ratis has no field " + FIELD + "; use the bundled one", e);
        }
    }
}
