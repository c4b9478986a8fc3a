// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.etcd;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.kv.GetResponse;
import io.etcd.jetcd.op.Cmp;
import io.etcd.jetcd.op.CmpTarget;
import io.etcd.jetcd.op.Op;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.PutOption;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.support.Observers;
import io.holdfast.bench.driver.Driver;
import io.holdfast.bench.driver.DriverMain;
import io.holdfast.bench.driver.Operation;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Driver of etcd with jetcd. An increment is a read and a compare-and-set. */
public final class EtcdDriver implements Driver {
    private static final ByteSequence VALUE = ByteSequence.from(new byte[Operation.VALUE_BYTES]);

    /** TTL of a lease: the default of etcd's client for Go. */
    private static final long TTL_SECONDS = 60;

    private final Client client;
    private final KV store;

    private EtcdDriver(String addresses) {
        client = Client.builder()
                .endpoints(Stream.of(addresses.split(","))
                        .map(address -> "http://" + address)
                        .toArray(String[]::new))
                .build();
        store = client.getKVClient();
    }

    /** Serves a comparison. The argument contains the addresses of the nodes. */
    public static void main(String[] arguments) {
        DriverMain.serve(() -> new EtcdDriver(arguments[0]));
    }

    @Override
    public Driver.Call open(Operation operation, String name) throws Exception {
        ByteSequence key = bytes(name);
        store.put(key, VALUE).get();
        GetOption read = GetOption.builder()
                .withSerializable(operation == Operation.STALE)
                .build();
        return switch (operation) {
            case LOCK, CONTENDED -> lock(() -> key);
            case KEYED -> {
                long[] keys = {0};
                yield lock(() -> bytes(name + ":" + keys[0]++));
            }
            case RANDOM ->
                () -> store.put(bytes(name + "/" + Driver.randomKey()), VALUE).get();
            case QUEUE ->
                new Driver.Pair(
                        () -> store.put(bytes(name + "/" + UUID.randomUUID()), VALUE)
                                .get(),
                        () -> take(bytes(name + "/")));
            case ADD -> () -> increment(key);
            case PUT -> () -> store.put(key, VALUE).get();
            case READ -> () -> Driver.check(store.get(key, read).get().getCount() == 1);
            case STALE -> () -> store.get(key, read).get();
            case TRANSFER -> transfer(key, bytes(name + "/to"));
            default -> throw new UnsupportedOperationException(operation.toString());
        };
    }

    @Override
    public Driver.AsyncPut asyncPut(String name) {
        return (key, value) -> store.put(bytes(name + "/" + key), ByteSequence.from(value));
    }

    @Override
    public Consumer<byte[]> writer(String name) throws Exception {
        ByteSequence key = bytes(name);
        store.put(key, VALUE).get();
        return value -> {
            var _ = store.put(key, ByteSequence.from(value));
        };
    }

    @Override
    public void watch(String name, Consumer<byte[]> listener) throws Exception {
        ByteSequence key = bytes(name);
        long next = store.get(key).get().getHeader().getRevision() + 1;
        client.getWatchClient()
                .watch(
                        key,
                        WatchOption.builder().withRevision(next).build(),
                        response -> response.getEvents()
                                .forEach(event -> listener.accept(
                                        event.getKeyValue().getValue().getBytes())));
    }

    private Driver.Call transfer(ByteSequence from, ByteSequence to) throws Exception {
        store.put(to, VALUE).get();
        return () -> {
            List<GetResponse> read = store.txn()
                    .Then(Op.get(from, GetOption.DEFAULT), Op.get(to, GetOption.DEFAULT))
                    .commit()
                    .get()
                    .getGetResponses();
            KeyValue source = read.get(0).getKvs().get(0);
            KeyValue target = read.get(1).getKvs().get(0);
            Driver.check(store.txn()
                    .If(unchanged(source), unchanged(target))
                    .Then(add(source, -1), add(target, 1))
                    .commit()
                    .get()
                    .isSucceeded());
        };
    }

    /** Uses one lease for each caller, because callers with the same lease would share the lock. */
    private Driver.Call lock(Supplier<ByteSequence> names) throws Exception {
        long lease = client.getLeaseClient().grant(TTL_SECONDS).get().getID();
        client.getLeaseClient().keepAlive(lease, Observers.observer(renewed -> {}));
        ByteSequence[] held = {ByteSequence.EMPTY};
        return new Driver.Pair(
                () -> held[0] =
                        client.getLockClient().lock(names.get(), lease).get().getKey(),
                () -> client.getLockClient().unlock(held[0]).get());
    }

    /** Takes the oldest key with the prefix. etcd has no queue, so the takers compete to delete that key. */
    private void take(ByteSequence prefix) throws Exception {
        GetOption oldest = GetOption.builder()
                .isPrefix(true)
                .withSortField(GetOption.SortTarget.MOD)
                .withSortOrder(GetOption.SortOrder.ASCEND)
                .withLimit(1)
                .build();
        ByteSequence first;
        do {
            first = store.get(prefix, oldest).get().getKvs().get(0).getKey();
        } while (store.delete(first).get().getDeleted() == 0);
    }

    private static ByteSequence bytes(String text) {
        return ByteSequence.from(text, StandardCharsets.UTF_8);
    }

    private void increment(ByteSequence key) throws Exception {
        KeyValue before = store.get(key).get().getKvs().get(0);
        Driver.check(store.txn()
                .If(unchanged(before))
                .Then(add(before, 1))
                .commit()
                .get()
                .isSucceeded());
    }

    private static Cmp unchanged(KeyValue entry) {
        return new Cmp(entry.getKey(), Cmp.Op.EQUAL, CmpTarget.modRevision(entry.getModRevision()));
    }

    private static Op add(KeyValue entry, long amount) {
        BigInteger sum = new BigInteger(entry.getValue().getBytes()).add(BigInteger.valueOf(amount));
        return Op.put(entry.getKey(), ByteSequence.from(sum.toByteArray()), PutOption.DEFAULT);
    }
}
