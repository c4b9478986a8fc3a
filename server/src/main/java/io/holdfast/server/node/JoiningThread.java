// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.node;

import com.google.common.util.concurrent.Uninterruptibles;
import io.holdfast.server.threads.NodeThreads;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.ratis.util.function.CheckedRunnable;

/** Thread that finds the cluster and starts Raft. */
final class JoiningThread {
    private final Thread thread;

    /** Held while Ratis starts. After an interrupt, Ratis would leave threads and open files behind. */
    private final ReentrantLock starting = new ReentrantLock();

    JoiningThread(String node, Runnable join) {
        this.thread = NodeThreads.create("joining-" + node, join);
    }

    void start() {
        thread.start();
    }

    /** Runs a step of this thread, for which {@link #stop} waits before it interrupts. */
    void undisturbed(CheckedRunnable<IOException> step) throws IOException, InterruptedException {
        starting.lockInterruptibly();
        try {
            step.run();
        } finally {
            starting.unlock();
        }
    }

    /** Stops the thread, and waits for it. The next start of this node needs the same ports and folder. */
    void stop(Duration patience) {
        long deadline = System.nanoTime() + patience.toNanos();
        boolean isLocked = Uninterruptibles.tryLockUninterruptibly(starting, patience);
        thread.interrupt();
        if (isLocked) {
            starting.unlock();
        }
        if (thread != Thread.currentThread()) {
            Uninterruptibles.joinUninterruptibly(thread, Duration.ofNanos(deadline - System.nanoTime()));
        }
    }
}
