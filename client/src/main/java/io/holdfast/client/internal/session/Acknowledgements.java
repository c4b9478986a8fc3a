// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.session;

import io.holdfast.protocol.v1.Acknowledge;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Request;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Commands whose outcomes the client has received, and the cluster can forget.
 *
 * <p>Each of them is acknowledged in exactly one command. If that command is sent again, it has the same
 * acknowledgements, so none is lost with a connection.
 *
 * <p>A returnable outcome, for example an item that was taken from a queue, must be acknowledged immediately, because
 * the cluster takes it back if the session ends before. If there is no command to send, a separate request carries the
 * acknowledgement. That request can be lost with its connection. So the acknowledgement is sent again over the next
 * connection, unless a later command has had an outcome: the cluster processes the messages of a connection in order.
 *
 * <p>A session may end without a next connection. So the client reports all returnable outcomes whose acknowledgements
 * may not have been applied when it ends the session ({@link #seal}).
 *
 * <p>Only the transport's thread adds acknowledgements. Only the thread that currently sends removes them. The lock of
 * this object guards each step of a returnable outcome, so that the report misses none.
 */
final class Acknowledgements {
    /** Maximum number of acknowledgements in one request. */
    static final int MOST_PER_REQUEST = 1_000;

    private final Queue<Long> received = new ConcurrentLinkedQueue<>();
    /** Returnable outcomes whose acknowledgement was not sent over the current connection. */
    private final Queue<Long> urgent = new ConcurrentLinkedQueue<>();
    /**
     * Returnable outcomes whose acknowledgement was sent over the current connection in a separate request, and may not
     * have arrived.
     */
    private final Queue<Sent> sentAlone = new ArrayDeque<>();
    /** Returnable outcomes whose acknowledgement is in a command that may not have been applied. */
    private final Queue<Sent> sentInCommand = new ArrayDeque<>();

    private boolean sealed;
    /** The last command that had an outcome. Written by the transport's thread. */
    private volatile long lastSettled;

    /**
     * An acknowledgement of a returnable outcome that was sent.
     *
     * @param after the last command that was sent before it
     */
    private record Sent(long sequence, long after) {}

    /** Returns whether the report is complete. The caller holds the lock until it has added its outcome. */
    synchronized boolean isSealed() {
        return sealed;
    }

    /**
     * Returns the returnable outcomes whose acknowledgements may not have been applied, in ascending order. The end of
     * the session takes back each one that arrives later, so no caller may get it.
     */
    synchronized List<Long> seal() {
        sealed = true;
        Stream<Long> sent = Stream.concat(sentAlone.stream(), sentInCommand.stream())
                .filter(each -> each.after() >= lastSettled)
                .map(Sent::sequence);
        return Stream.concat(sent, urgent.stream()).sorted().distinct().toList();
    }

    /** Adds a command whose outcome was received. */
    void add(long sequence, boolean isReturnable) {
        lastSettled = Math.max(lastSettled, sequence);
        (isReturnable ? urgent : received).add(sequence);
    }

    /** Returns whether an acknowledgement must be sent immediately. */
    boolean isUrgent() {
        return !urgent.isEmpty();
    }

    /** Adds acknowledgements to a command, beginning with the urgent ones. */
    void drainTo(Command.Builder command) {
        if (isUrgent()) {
            drainUrgentTo(command);
        }
        while (command.getAcknowledgedCount() < MOST_PER_REQUEST && !received.isEmpty()) {
            command.addAcknowledged(received.element());
            received.remove(); // last, because adding can fail when memory is exhausted
        }
    }

    private synchronized void drainUrgentTo(Command.Builder command) {
        forgetApplied(sentInCommand);
        while (command.getAcknowledgedCount() < MOST_PER_REQUEST && !urgent.isEmpty()) {
            sentInCommand.add(new Sent(urgent.element(), command.getSequence() - 1));
            command.addAcknowledged(urgent.element());
            urgent.remove(); // last, because adding can fail when memory is exhausted
        }
    }

    private void forgetApplied(Queue<Sent> sent) {
        while (!sent.isEmpty() && sent.element().after() < lastSettled) {
            sent.remove();
        }
    }

    /**
     * Returns a request with the urgent acknowledgements, or null if there are none.
     *
     * @param lastSequence the last command that was sent
     */
    synchronized @Nullable Request urgentRequest(long lastSequence) {
        forgetApplied(sentAlone);
        Acknowledge.Builder acknowledge = Acknowledge.newBuilder();
        while (acknowledge.getSequencesCount() < MOST_PER_REQUEST && !urgent.isEmpty()) {
            long next = urgent.element();
            sentAlone.add(new Sent(next, lastSequence));
            acknowledge.addSequences(next);
            urgent.remove(); // last, because adding can fail when memory is exhausted
        }
        return acknowledge.getSequencesCount() == 0
                ? null
                : Request.newBuilder().setAcknowledge(acknowledge).build();
    }

    /** Handles a new connection. Acknowledgements in separate requests may have been lost with the previous one. */
    synchronized void reconnected() {
        sentAlone.forEach(each -> urgent.add(each.sequence()));
        sentAlone.clear();
    }
}
