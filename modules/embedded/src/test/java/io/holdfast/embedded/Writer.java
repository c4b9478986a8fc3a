// SPDX-License-Identifier: Apache-2.0
package io.holdfast.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.dict.SharedDict;
import java.util.Arrays;
import java.util.Random;
import java.util.concurrent.CompletableFuture;

/** Client that writes until its node fails, and then checks the acknowledged writes. */
final class Writer {
    private final byte[] value;
    private long acknowledged;

    Writer(int valueBytes) {
        value = new byte[valueBytes];
        new Random(1).nextBytes(value);
    }

    /** Writes the first entry, and returns the dict. */
    SharedDict<Long, byte[]> begin(HoldfastClient client) {
        SharedDict<Long, byte[]> entries = entries(client);
        entries.put(acknowledged++, value);
        return entries;
    }

    void writeUntil(SharedDict<Long, byte[]> entries, CompletableFuture<?> failure) throws Exception {
        while (!failure.isDone() && acknowledged < 1_000) {
            CompletableFuture<Boolean> put =
                    entries.putAsync(acknowledged, value).handle((old, error) -> error == null);
            Tools.result(CompletableFuture.anyOf(put, failure));
            acknowledged += put.getNow(false) ? 1 : 0;
        }
    }

    void requireAllAfterRestart(HoldfastNodeBuilder builder) {
        try (HoldfastNode node = builder.start();
                HoldfastClient client = node.client().connect()) {
            assertThat(acknowledged).isPositive();
            SharedDict<Long, byte[]> entries = entries(client);
            for (long key = 0; key < acknowledged; key++) {
                assertThat(Arrays.equals(entries.get(key), value))
                        .as("entry " + key)
                        .isTrue();
            }
        }
    }

    private static SharedDict<Long, byte[]> entries(HoldfastClient client) {
        return client.dict("entries", Long.class, byte[].class);
    }
}
