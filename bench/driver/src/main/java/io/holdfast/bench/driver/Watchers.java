// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.driver;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/** Watchers of one entry. Each value names its writer, so that a call can wait until all watchers have its value. */
final class Watchers {
    private static final long TIMEOUT_SECONDS = 60;

    private final Consumer<byte[]> writer;
    private final int count;
    private final List<AtomicReference<CountDownLatch>> missing = new CopyOnWriteArrayList<>();

    /** Starts the watchers, in turn in each of the clients. */
    Watchers(Driver writing, List<Driver> watching, String name, int count) throws Exception {
        this.writer = writing.writer(name);
        this.count = count;
        for (int i = 0; i < count; i++) {
            watching.get(i % watching.size()).watch(name, this::received);
        }
    }

    private void received(byte[] value) {
        missing.get(ByteBuffer.wrap(value).getInt()).get().countDown();
    }

    /** Returns the call of a further writer. It ends when the last watcher has received its value. */
    Driver.Call newCall() {
        byte[] value = ByteBuffer.allocate(Operation.VALUE_BYTES)
                .putInt(missing.size())
                .array();
        AtomicReference<CountDownLatch> own = new AtomicReference<>(new CountDownLatch(0));
        missing.add(own);
        return () -> {
            own.set(new CountDownLatch(count));
            writer.accept(value);
            Driver.check(own.get().await(TIMEOUT_SECONDS, TimeUnit.SECONDS));
        };
    }
}
