// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.compare;

import io.holdfast.bench.driver.Driver;
import io.holdfast.bench.driver.DriverMain;
import io.holdfast.bench.driver.Operation;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.HoldfastClientBuilder;
import io.holdfast.client.TlsOptions;
import io.holdfast.client.dict.SharedDict;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.value.Typecode;
import io.holdfast.client.watch.Change;
import io.holdfast.server.remote.TrialAccess;
import io.holdfast.server.tls.TrialCertificates;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Driver of Holdfast. Its process uses TLS if its folder has certificates. */
public final class HoldfastDriver implements Driver {
    private static final byte[] VALUE = new byte[Operation.VALUE_BYTES];

    private final HoldfastClient client;

    /** Uses a client that the caller closes. */
    public HoldfastDriver(HoldfastClient client) {
        this.client = client;
    }

    private static HoldfastClient connect(String addresses) {
        HoldfastClientBuilder builder = HoldfastClient.builder().addresses(addresses);
        TrialCertificates trial = new TrialCertificates(Path.of(HoldfastSetup.CERTIFICATES));
        if (Files.exists(trial.ca())) {
            builder.tls(TlsOptions.trusting(trial.ca())
                    .withCertificate(trial.certificate(TrialAccess.USER), trial.key(TrialAccess.USER)));
        }
        return builder.connect();
    }

    /** Serves a comparison. The argument contains the addresses of the nodes. */
    public static void main(String[] arguments) {
        DriverMain.serve(() -> new HoldfastDriver(connect(arguments[0])));
    }

    @Override
    public Driver.Call open(Operation operation, String name) {
        return switch (operation) {
            case LOCK, CONTENDED -> {
                var lock = client.lock(name);
                LockHandle[] held = new LockHandle[1];
                yield new Driver.Pair(() -> held[0] = lock.acquire(), () -> held[0].release());
            }
            case SEMAPHORE -> {
                var semaphore = client.semaphore(name, 1);
                yield new Driver.Pair(semaphore::acquire, semaphore::release);
            }
            case ADD -> {
                var counter = client.value(name, Typecode.INT64, 0L);
                yield () -> counter.addAndGet(1L);
            }
            case PUT, READ, STALE -> entry(operation, client.dict(name, String.class, byte[].class));
            case QUEUE, BULK -> Driver.queue(operation, client.queue(name, byte[].class));
            case BARRIER -> client.barrier(name, Operation.CONTENDERS)::await;
            case KEYED -> {
                var locks = client.locks("keyed");
                long[] keys = {0};
                yield () -> locks.get(name + ":" + keys[0]++).acquire().release();
            }
            case RANDOM -> {
                var dict = client.dict(name, String.class, byte[].class);
                yield () -> dict.put("key-" + Driver.randomKey(), VALUE);
            }
            case TRANSFER -> transfer(client.dict(name, String.class, Long.class));
            case CACHED -> {
                SharedDict<String, byte[]> dict = client.dict(name, String.class, byte[].class);
                dict.putAll(entries());
                yield reads(dict.cached());
            }
            case MAP -> reads(entries());
            case WATCHED, FOLLOWED, WATCH, WATCH100, FANOUT, HANDOVER ->
                throw new UnsupportedOperationException(operation + " needs several clients");
        };
    }

    @Override
    public Driver.AsyncPut asyncPut(String name) {
        SharedDict<String, byte[]> dict = client.dict(name, String.class, byte[].class);
        return (key, value) -> dict.putAsync("key-" + key, value);
    }

    @Override
    public Consumer<byte[]> writer(String name) {
        SharedDict<String, byte[]> dict = client.dict(name, String.class, byte[].class);
        dict.put("key", VALUE);
        return value -> {
            var _ = dict.putAsync("key", value);
        };
    }

    @Override
    public void watch(String name, Consumer<byte[]> listener) {
        client.dict(name, String.class, byte[].class)
                .changes()
                .listen(batch -> batch.forEach(change -> listener.accept(Objects.requireNonNull(change.value()))));
    }

    @Override
    public void follow(String prefix) {
        client.changesUnder(prefix).listen(batch -> batch.forEach(Change::value));
    }

    @Override
    public Driver.Pair campaign(String name) {
        var term = client.election(name).campaignAsync("bench");
        return new Driver.Pair(term::get, () -> term.get().resign());
    }

    @Override
    public void register(String key) {
        var _ = client.dict("fleet", String.class, byte[].class).register(key, VALUE);
    }

    @Override
    public long session() {
        return client.sessionId();
    }

    private Driver.Call transfer(SharedDict<String, Long> accounts) {
        accounts.putAll(Map.of("from", 0L, "to", 0L));
        var step = accounts.step();
        return () -> client.transact(1, attempt -> {
            var old = attempt.readAll(List.of(step.get("from"), step.get("to")));
            attempt.then(
                    step.put("from", Objects.requireNonNull(old.get(0)) - 1),
                    step.put("to", Objects.requireNonNull(old.get(1)) + 1));
            return true;
        });
    }

    private static Map<String, byte[]> entries() {
        Map<String, byte[]> entries = new ConcurrentHashMap<>();
        IntStream.range(0, Operation.CACHED_KEYS).forEach(i -> entries.put("key-" + i, VALUE));
        return entries;
    }

    /** Reads with other instances of the keys than the map has, as a program does. */
    private static Driver.Call reads(Map<String, byte[]> map) {
        String[] keys = entries().keySet().toArray(String[]::new);
        return () -> {
            for (String key : keys) {
                Driver.check(map.get(key) != null);
            }
        };
    }

    private static Driver.Call entry(Operation operation, SharedDict<String, byte[]> dict) {
        dict.put("key", VALUE);
        if (operation == Operation.PUT) {
            return () -> dict.put("key", VALUE);
        }
        return operation == Operation.READ
                ? () -> Driver.check(dict.get("key") != null)
                : () -> dict.stale().get("key");
    }
}
