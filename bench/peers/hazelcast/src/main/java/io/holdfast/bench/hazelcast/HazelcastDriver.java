// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.hazelcast;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.cp.CPSubsystem;
import com.hazelcast.cp.IAtomicReference;
import io.holdfast.bench.driver.Driver;
import io.holdfast.bench.driver.DriverMain;
import io.holdfast.bench.driver.Operation;

/** Driver of the CP subsystem of Hazelcast. Its queues are not part of that subsystem, and not linearizable. */
public final class HazelcastDriver implements Driver {
    private static final byte[] VALUE = new byte[Operation.VALUE_BYTES];

    private final HazelcastInstance client;

    private HazelcastDriver(String addresses) {
        ClientConfig config = new ClientConfig();
        config.getNetworkConfig()
                .addAddress(addresses.split(","))
                .getAutoDetectionConfig()
                .setEnabled(false);
        client = HazelcastClient.newHazelcastClient(config);
    }

    /** Serves a comparison. The argument contains the addresses of the nodes. */
    public static void main(String[] arguments) {
        DriverMain.serve(() -> new HazelcastDriver(arguments[0]));
    }

    @Override
    public Driver.Call open(Operation operation, String name) {
        CPSubsystem cp = client.getCPSubsystem();
        return switch (operation) {
            case LOCK, CONTENDED -> {
                var lock = cp.getLock(name);
                yield new Driver.Pair(lock::lock, lock::unlock);
            }
            case SEMAPHORE -> {
                var semaphore = cp.getSemaphore(name);
                semaphore.init(1);
                yield new Driver.Pair(semaphore::acquire, semaphore::release);
            }
            case ADD -> cp.getAtomicLong(name)::incrementAndGet;
            case PUT, READ -> {
                IAtomicReference<byte[]> value = cp.getAtomicReference(name);
                value.set(VALUE);
                yield operation == Operation.PUT ? () -> value.set(VALUE) : () -> Driver.check(value.get() != null);
            }
            case QUEUE, BULK -> Driver.queue(operation, client.getQueue(name));
            default -> throw new UnsupportedOperationException(operation.toString());
        };
    }
}
