// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.network;

import io.holdfast.chaos.cluster.Await;
import java.net.Socket;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/**
 * Direction in which bytes flow between two parties, on the connections that either party has opened. Safe for any
 * thread.
 */
public final class Link {

    private final AtomicLong affectedBytes = new AtomicLong();
    private volatile Predicate<Socket> stalled = caller -> false;
    private volatile boolean discarding;
    private volatile int delayMillis;
    private volatile int bytesPerSecond;

    Link() {}

    /** Holds all bytes back until the link is healed, as TCP does while packets are lost. */
    public void stall() {
        stall(caller -> true);
    }

    /** Holds back the bytes of some connections. The predicate receives the socket that the proxy has accepted. */
    public void stall(Predicate<Socket> connections) {
        stalled = connections;
    }

    /** Discards all bytes. The connections that lost bytes stay silent until the network is healed. */
    public void discard() {
        discarding = true;
    }

    /** Delays each piece of data by a random time from half of this delay to all of it. */
    public void delay(int millis) {
        delayMillis = millis;
    }

    /** Limits the rate of each connection. */
    public void limit(int bytesPerSecond) {
        this.bytesPerSecond = bytesPerSecond;
    }

    void heal() {
        stalled = caller -> false;
        discarding = false;
        delayMillis = 0;
        bytesPerSecond = 0;
    }

    /** Returns the number of bytes that a fault affected since the last call. */
    long takeAffectedBytes() {
        return affectedBytes.getAndSet(0);
    }

    /** Blocks for as long as these bytes travel. Returns false if they are lost. */
    boolean carry(Socket caller, int bytes) {
        int delay = delayMillis;
        int rate = bytesPerSecond;
        if (stalled.test(caller) || discarding || delay > 0 || rate > 0) {
            affectedBytes.addAndGet(bytes);
            Await.pause(ThreadLocalRandom.current().nextInt(delay / 2, delay + 1)
                    + (rate == 0 ? 0 : 1_000L * bytes / rate));
        }
        while (stalled.test(caller)) {
            Await.pause(10);
        }
        return !discarding;
    }
}
