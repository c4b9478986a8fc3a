// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.v1.Outcome;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BufferedStoreTest extends StoreContract {
    private final MemoryStore below = new MemoryStore();
    private final BufferedStore buffer = new BufferedStore(below);

    @Override
    Store newStore() {
        return new BufferedStore(new MemoryStore());
    }

    @Override
    Store newOther() {
        return newStore();
    }

    private void write(String key, @Nullable String value, boolean isNew) {
        buffer.write(List.of(new Store.Change(bytes(key), value == null ? null : bytes(value), isNew)));
    }

    @Test
    void smallerMemory_writesTheBufferEarlier() {
        Store small = new BufferedStore(below, new StoreMemory(20));
        small.write(List.of(new Store.Change(new byte[] {1}, new byte[1 << 20])));
        assertThat(below.get(new byte[] {1})).isNotNull();
    }

    @Test
    void scan_passesChangesOn_onlyIfItsTableHasSome() {
        write("0201", "aa", true);
        assertThat(buffer.last(bytes("01"), bytes("02"))).isNull();
        assertThat(buffer.last(bytes("03"), bytes("04"))).isNull();
        assertThat(below.get(bytes("0201"))).isNull();
        assertThat(buffer.last(bytes("01"), bytes("0202"))).isNotNull();
        assertThat(below.get(bytes("0201"))).isEqualTo(bytes("aa"));
    }

    @Test
    void storedRow_thatIsRemovedAddedAndRemoved_staysRemoved() {
        below.write(List.of(new Store.Change(bytes("01"), bytes("aa"))));
        write("01", null, false);
        write("01", "bb", true);
        write("01", null, false);
        assertThat(buffer.get(bytes("01"))).isNull();
        assertThat(buffer.snapshot().get(bytes("01"))).isNull();
    }

    @Test
    void newRows_thatAreRemoved_takeNoRoom() {
        write("01", "aa", true);
        for (int i = 0; i < 2 * StoreMemory.DEFAULT.bufferRows(); i++) {
            write("%08x".formatted(i), "bb", true);
            write("%08x".formatted(i), "cc", false);
            write("%08x".formatted(i), null, false);
        }
        assertThat(below.get(bytes("01"))).as("written to the other store").isNull();
    }

    @Test
    void outcomeInFlight_staysInTheBuffer_whileOtherRowsAreWritten() {
        Key key = Tables.REPLIES.key(7, 1);
        Rows rows = new Rows(buffer);
        rows.insertUnread(Tables.REPLIES, key, Outcome.getDefaultInstance());
        rows.commit();

        for (int i = 0; i < StoreMemory.DEFAULT.bufferRows(); i++) {
            write("%08x".formatted(i), "aa", false);
        }

        assertThat(below.get(bytes("00000000"))).isNotNull();
        assertThat(below.get(key.bytes())).isNull();
        assertThat(buffer.snapshot().get(key.bytes())).isNotNull();
    }

    @Test
    void buffer_isWritten_atItsLimitOfRows() {
        for (int i = 1; i < StoreMemory.DEFAULT.bufferRows(); i++) {
            write("%08x".formatted(i), "aa", false);
        }
        assertThat(StateDigest.of(below).rows()).isZero();
        write("01", "aa", false);
        assertThat(StateDigest.of(below).rows()).isEqualTo(StoreMemory.DEFAULT.bufferRows());
    }

    @Test
    void buffer_isWritten_atItsLimitOfBytes() {
        write("01", "aa".repeat((int) StoreMemory.DEFAULT.bufferBytes()), false);
        assertThat(below.get(bytes("01"))).isNotNull();
    }

    @Test
    void checkpoint_containsTheBuffer(@TempDir Path folder) {
        try (Store store = new BufferedStore(RocksStore.open(folder.resolve("store")))) {
            store.write(List.of(new Store.Change(bytes("01"), bytes("aa"))));
            store.checkpoint(folder.resolve("checkpoint"));
            assertThat(store.read(folder.resolve("checkpoint"), bytes("01"))).isEqualTo(bytes("aa"));
        }
    }

    @Test
    void failure_duringASnapshot_failsTheNextWrite() {
        Store full = (Store) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Store.class}, (proxy, method, arguments) -> {
                    throw new StoreException("no space", new IOException());
                });
        Store store = new BufferedStore(full);
        store.write(List.of(new Store.Change(bytes("01"), bytes("aa"))));
        assertFails(store::snapshot);
        assertThat(store.get(bytes("01"))).isEqualTo(bytes("aa"));
        assertFails(() -> store.write(List.of()));
    }
}
