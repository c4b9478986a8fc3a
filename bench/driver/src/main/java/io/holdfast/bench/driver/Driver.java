// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.driver;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;

/** Client of one system. Safe for any thread. */
public interface Driver {
    /** Blocking call. Only one thread runs it at a time, except a put. */
    interface Call {
        /** Runs the call once. */
        void run() throws Exception;
    }

    /** Two calls that belong together, such as acquire and release. */
    record Pair(Call first, Call second) implements Call {
        @Override
        public void run() throws Exception {
            first.run();
            second.run();
        }
    }

    /**
     * Opens an object for one caller. The call of a lock must be a {@link Pair}.
     *
     * @throws UnsupportedOperationException if the system lacks the operation
     */
    Call open(Operation operation, String name) throws Exception;

    /** Put that does not wait for its result. */
    interface AsyncPut {
        /** Begins to create or replace the entry of a key. */
        CompletableFuture<?> begin(int key, byte[] value) throws Exception;
    }

    /** Opens a collection of entries for one thread. */
    default AsyncPut asyncPut(String name) throws Exception {
        throw new UnsupportedOperationException("asynchronous puts");
    }

    /** Creates the entry of {@link Operation#PUT}, and returns a function that begins to write a value to it. */
    default Consumer<byte[]> writer(String name) throws Exception {
        throw new UnsupportedOperationException("watches");
    }

    /** Passes each later value of the entry of {@link Operation#PUT} to the listener. */
    default void watch(String name, Consumer<byte[]> listener) throws Exception {
        throw new UnsupportedOperationException("watches");
    }

    /** Receives and decodes each later value of the entries of {@link Operation#PUT} whose names have the prefix. */
    default void follow(String prefix) {
        throw new UnsupportedOperationException("watches of a prefix");
    }

    /** Begins to campaign. The first call waits for the election, and the second resigns. */
    default Pair campaign(String name) throws Exception {
        throw new UnsupportedOperationException("elections");
    }

    /** Writes an entry that ends with the session, and keeps it. */
    default void register(String key) {
        throw new UnsupportedOperationException("registrations");
    }

    /** Returns the id of the current session. */
    default long session() {
        throw new UnsupportedOperationException("ids of sessions");
    }

    /** Returns the call of {@link Operation#QUEUE} or {@link Operation#BULK}. */
    static Call queue(Operation operation, BlockingQueue<byte[]> queue) {
        List<byte[]> items = Collections.nCopies(Operation.BULK_ITEMS, new byte[Operation.VALUE_BYTES]);
        return operation == Operation.QUEUE
                ? new Pair(() -> queue.add(items.get(0)), () -> check(queue.poll() != null))
                : new Pair(
                        () -> queue.addAll(items),
                        () -> check(queue.drainTo(new ArrayList<>(), items.size()) == items.size()));
    }

    /** Returns the next key of {@link Operation#RANDOM}. */
    static int randomKey() {
        return ThreadLocalRandom.current().nextInt(Operation.RANDOM_KEYS);
    }

    /** Fails a call that has a wrong result, so that it is not counted. */
    static void check(boolean isRight) {
        if (!isRight) {
            throw new IllegalStateException("the call returned a wrong result");
        }
    }
}
