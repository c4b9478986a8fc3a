// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import io.holdfast.server.threads.NodeThreads;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Timer;
import org.apache.ratis.util.MemoizedSupplier;
import org.apache.ratis.util.TimeoutTimer;

/** Timers for the requests of all Ratis servers in this JVM. Only a private field can end their eight threads. */
public final class RatisTimers {
    private static final String FIELD = "timers";

    private RatisTimers() {}

    /** Ends the threads, and drops their tasks. No node may run. A later node starts a new thread. */
    public static void stop() {
        try {
            Field field = TimeoutTimer.class.getDeclaredField(FIELD);
            field.setAccessible(true);
            List<?> timers = (List<?>) field.get(TimeoutTimer.getInstance());
            field.set(TimeoutTimer.getInstance(), List.of(MemoizedSupplier.valueOf(() -> NodeThreads.timer("timer0"))));
            for (Object timer : timers) {
                if (timer instanceof MemoizedSupplier<?> lazy && lazy.isInitialized()) {
                    ((Timer) lazy.get()).cancel();
                }
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this version of Ratis has no field " + FIELD + "; use the bundled one", e);
        }
    }
}
