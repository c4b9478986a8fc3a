// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.dump;

import java.util.ArrayDeque;
import java.util.Deque;

/** The commands of a load that are in flight. A refusal causes a {@link LineException}. */
final class Window {
    private static final int COMMANDS = 1_000;
    private static final int BYTES = 1 << 20;

    private record Sent(long firstLine, long lastLine, int bytes, Runnable await) {}

    private final Deque<Sent> sent = new ArrayDeque<>();
    private long bytes;

    /** Adds the wait for a command. Blocks while the window is full, and has earlier commands. */
    void add(long firstLine, long lastLine, int size, Runnable await) {
        sent.add(new Sent(firstLine, lastLine, size, await));
        bytes += size;
        while (sent.size() > COMMANDS || (bytes > BYTES && sent.size() > 1)) {
            awaitFirst();
        }
    }

    void awaitAll() {
        while (!sent.isEmpty()) {
            awaitFirst();
        }
    }

    private void awaitFirst() {
        Sent first = sent.remove();
        bytes -= first.bytes();
        try {
            first.await().run();
        } catch (RuntimeException e) {
            throw LineException.of(first.firstLine(), first.lastLine(), e);
        }
    }
}
