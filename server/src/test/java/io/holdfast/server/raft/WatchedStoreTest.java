// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.server.fixture.SimulatedDisk;
import io.holdfast.server.metrics.DiskWaits.Part;
import io.holdfast.statemachine.store.Store;
import io.holdfast.statemachine.store.StoreReader;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class WatchedStoreTest {
    private static final byte[] KEY = {1};

    private final SimulatedDisk disk = new SimulatedDisk();
    private final List<String> stalling = new ArrayList<>();
    private final Store store = new WatchedStore(slow(Store.class), disk.waits.of(Part.STORE));

    /** Returns an object whose methods take two seconds each, and note whether the node is stalled then. */
    private <T> T slow(Class<T> type) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (self, method, args) -> {
            disk.pass(2_000);
            if (disk.stalls.isStalled()) {
                stalling.add(method.getName());
            }
            Class<?> result = method.getReturnType();
            return result.isInterface() ? slow(result) : result == boolean.class ? (Object) true : null;
        }));
    }

    @Test
    void eachReadAndWrite_canStallTheNode() {
        store.write(List.of());
        for (StoreReader reader : List.of(store, store.snapshot())) {
            reader.get(KEY);
            reader.last(KEY, KEY);
            reader.scan(KEY, KEY).next();
        }

        assertThat(stalling)
                .containsExactly("write", "snapshot", "get", "last", "scan", "next", "get", "last", "scan", "next");
        assertThat(disk.stalls.isStalled()).isFalse();
    }

    @Test
    void checkpointsAndCompactions_mayTakeLong() {
        store.checkpoint(Path.of("snapshot"));
        store.compact(() -> 0);

        assertThat(stalling).isEmpty();
    }
}
