// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.redis;

import io.holdfast.bench.driver.Driver;
import io.holdfast.bench.driver.DriverMain;
import io.holdfast.bench.driver.Operation;
import org.redisson.Redisson;
import org.redisson.api.RBucket;
import org.redisson.api.RedissonClient;
import org.redisson.client.codec.ByteArrayCodec;
import org.redisson.config.Config;

/** Driver of one Redis server with Redisson. Its lock is not fair. */
public final class RedisDriver implements Driver {
    private static final byte[] VALUE = new byte[Operation.VALUE_BYTES];

    private final RedissonClient client;

    private RedisDriver(String address) {
        Config config = new Config().setCodec(ByteArrayCodec.INSTANCE);
        config.useSingleServer().setAddress("redis://" + address);
        client = Redisson.create(config);
    }

    /** Serves a comparison. The argument contains the addresses of the nodes. */
    public static void main(String[] arguments) {
        DriverMain.serve(() -> new RedisDriver(arguments[0]));
    }

    @Override
    @SuppressWarnings("LockNotBeforeTry") // nothing happens under the lock
    public Driver.Call open(Operation operation, String name) {
        return switch (operation) {
            case LOCK, CONTENDED -> {
                var lock = client.getLock(name);
                yield new Driver.Pair(lock::lock, lock::unlock);
            }
            case SEMAPHORE -> {
                var semaphore = client.getSemaphore(name);
                semaphore.trySetPermits(1);
                yield new Driver.Pair(semaphore::acquire, semaphore::release);
            }
            case ADD -> client.getAtomicLong(name)::incrementAndGet;
            case PUT, READ -> {
                RBucket<byte[]> value = client.getBucket(name);
                value.set(VALUE);
                yield operation == Operation.PUT ? () -> value.set(VALUE) : () -> Driver.check(value.get() != null);
            }
            case QUEUE, BULK -> Driver.queue(operation, client.getBlockingQueue(name));
            case KEYED -> {
                long[] keys = {0};
                yield () -> {
                    var lock = client.getLock(name + ":" + keys[0]++);
                    lock.lock();
                    lock.unlock();
                };
            }
            default -> throw new UnsupportedOperationException(operation.toString());
        };
    }
}
