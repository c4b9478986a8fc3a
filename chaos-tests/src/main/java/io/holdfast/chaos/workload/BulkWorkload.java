// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.client.dict.SharedDict;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * Keeps several large writes in flight, so that each sync of the log covers many pages. Each key of a dict is a
 * register, whose number is the beginning of the value.
 */
final class BulkWorkload implements ScenarioWorkload {
    private static final int KEYS = 64;
    private static final int IN_FLIGHT = 4;
    private static final int MAX_BYTES = 40_000;

    private final OpenObjects<SharedDict<Long, byte[]>> dicts =
            new OpenObjects<>((client, name) -> client.dict(name, Long.class, byte[].class));

    @Override
    public String description() {
        return "Reads and writes values of up to 40 KB, four at a time.";
    }

    @Override
    public List<String> essentialCalls() {
        return List.of("read", "write");
    }

    @Override
    public void step(Worker worker) throws InterruptedException {
        SharedDict<Long, byte[]> dict = dicts.get(worker, "dict").object();
        List<Thread> writers = new ArrayList<>();
        for (int i = 0; i < IN_FLIGHT; i++) {
            long key = worker.choose(KEYS);
            byte[] value = new byte[Long.BYTES + worker.choose(MAX_BYTES)];
            long number = worker.program().unique();
            new Random(number).nextBytes(value); // a lost page of zeros would leave no hole
            ByteBuffer.wrap(value).putLong(number);
            writers.add(new Thread(() -> {
                try {
                    read(worker, dict, key) // first, because the write would hide the loss of an earlier one
                            .run("write", target -> target.update(Map.of(key, value)), number);
                } catch (CallFailedException e) {
                    // The history has the failure.
                }
            }));
        }
        writers.forEach(Thread::start);
        for (Thread writer : writers) {
            writer.join();
        }
    }

    @Override
    public void audit(Worker worker) {
        for (long key = 0; key < KEYS; key++) {
            read(worker, dicts.get(worker, "dict").object(), key);
        }
    }

    /** Reads the register of a key, and returns it. */
    private static Recorded<SharedDict<Long, byte[]>> read(Worker worker, SharedDict<Long, byte[]> dict, long key) {
        Recorded<SharedDict<Long, byte[]>> register = new Recorded<>(dict, worker.key("" + key), worker.recorder());
        register.call("read", target -> {
            byte[] value = target.get(key);
            return value == null ? 0L : ByteBuffer.wrap(value).getLong();
        });
        return register;
    }
}
