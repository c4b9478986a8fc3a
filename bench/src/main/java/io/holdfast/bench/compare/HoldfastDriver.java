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
import io.holdfast.server.remote.TrialAccess;
import io.holdfast.server.tls.TrialCertificates;
import java.nio.file.Files;
import java.nio.file.Path;

/** Driver of Holdfast. All callers share one client. Its process uses TLS if its folder has certificates. */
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
