// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.transport;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/** The progress of a connection to a node. One thread writes it, and any thread can read it. */
public final class ConnectProgress {
    /** The steps of a connection in their order. */
    public enum Step {
        START("the client had not begun the connection yet: its own process is overloaded or suspended"),
        LOOK_UP("its name was not resolved: the name server does not answer"),
        CONNECT("nothing answered the TCP connection: the host is down, or a firewall drops the packets"),
        HANDSHAKE("the TCP connection was accepted, but nothing was sent over it: this is not a Holdfast client port, "
                + "or its process is suspended or overloaded"),
        OPEN("the node accepted the connection, but did not answer: it is overloaded or suspended");

        private final String unanswered;

        Step(String unanswered) {
            this.unanswered = unanswered;
        }

        /** Returns the probable reason if a node does not answer at this step. */
        public String unanswered() {
            return unanswered;
        }
    }

    private final LongSupplier nanoTime;
    private volatile Step step = Step.START;
    private final long createdAt;
    private final AtomicLong lostNanos = new AtomicLong();
    private volatile long lastBytesAt;
    private final AtomicLong receivedBytes = new AtomicLong();
    private volatile Runnable passOver = () -> {};

    public ConnectProgress() {
        this(System::nanoTime);
    }

    /** Creates the progress of a connection that begins now, by this clock. */
    public ConnectProgress(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.createdAt = nanoTime.getAsLong();
        this.lastBytesAt = createdAt;
    }

    void bytesArrived(int bytes) {
        lastBytesAt = nanoTime.getAsLong();
        receivedBytes.addAndGet(bytes);
    }

    /** Returns the number of bytes that have arrived, including those of handshakes and incomplete messages. */
    public long receivedBytes() {
        return receivedBytes.get();
    }

    /** Returns the time at which the last bytes have arrived, even if they are only a part of a message. */
    public long lastBytesAt() {
        return lastBytesAt;
    }

    /** Records that the connection begins only now, with gRPC. */
    void beginAgain() {
        lostNanos.set(nanoTime.getAsLong() - createdAt);
    }

    /** Returns the nanoseconds before the fallback to gRPC, which must not count for a time limit; 0 in later calls. */
    public long takeLostNanos() {
        return lostNanos.getAndSet(0);
    }

    void onPassOver(Runnable action) {
        passOver = action;
    }

    /** Makes later connections to the same host name use its next IP address, because this one did not help. */
    public void passOver() {
        passOver.run();
    }

    /** Records the beginning of a step. */
    public void begin(Step next) {
        step = next;
    }

    /** Returns the current step, or the step at which the connection has failed. */
    public Step step() {
        return step;
    }
}
