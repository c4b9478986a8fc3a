// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.zookeeper;

import io.holdfast.bench.driver.Driver;
import io.holdfast.bench.driver.DriverMain;
import io.holdfast.bench.driver.Operation;
import java.util.BitSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.apache.curator.RetryPolicy;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.api.BackgroundCallback;
import org.apache.curator.framework.recipes.atomic.DistributedAtomicLong;
import org.apache.curator.framework.recipes.barriers.DistributedDoubleBarrier;
import org.apache.curator.framework.recipes.cache.CuratorCache;
import org.apache.curator.framework.recipes.cache.CuratorCacheListener;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.recipes.locks.InterProcessSemaphoreV2;
import org.apache.curator.framework.recipes.queue.SimpleDistributedQueue;
import org.apache.curator.retry.RetryForever;

/** Driver of ZooKeeper with the recipes of Curator. A party enters and leaves a double barrier. */
public final class ZooKeeperDriver implements Driver {
    private static final byte[] VALUE = new byte[Operation.VALUE_BYTES];

    private static final RetryPolicy RETRY = new RetryForever(100);

    /** Has 1 for each random key that exists. ZooKeeper has no upsert, and a wrong guess would cost a second write. */
    private static final AtomicIntegerArray CREATED = new AtomicIntegerArray(Operation.RANDOM_KEYS);

    private final CuratorFramework client;

    /** Keys of asynchronous puts. The session orders a later put after the creation. */
    private final BitSet begun = new BitSet();

    private ZooKeeperDriver(String addresses) throws InterruptedException {
        client = CuratorFrameworkFactory.newClient(addresses, RETRY);
        client.start();
        client.blockUntilConnected();
    }

    /** Serves a comparison. The argument contains the addresses of the nodes. */
    public static void main(String[] arguments) {
        DriverMain.serve(() -> new ZooKeeperDriver(arguments[0]));
    }

    @Override
    public Driver.Call open(Operation operation, String name) throws Exception {
        String path = "/" + name;
        client.create().orSetData().forPath(path, VALUE);
        return switch (operation) {
            case LOCK, CONTENDED -> {
                var lock = new InterProcessMutex(client, path);
                yield new Driver.Pair(lock::acquire, lock::release);
            }
            case SEMAPHORE -> {
                var semaphore = new InterProcessSemaphoreV2(client, path, 1);
                yield () -> semaphore.acquire().close();
            }
            case ADD -> {
                var counter = new DistributedAtomicLong(client, path + "/value", RETRY);
                yield () -> Driver.check(counter.increment().succeeded());
            }
            case PUT -> () -> client.setData().forPath(path, VALUE);
            // The sync is asynchronous, and the session orders the read after it.
            case READ -> new Driver.Pair(() -> client.sync().forPath(path), read(path));
            case STALE -> read(path);
            case QUEUE -> {
                var queue = new SimpleDistributedQueue(client, path);
                // A poll finds nothing if other callers have taken all items that it has listed.
                Driver.Call take = () -> Driver.check(queue.poll() != null || queue.take() != null);
                yield new Driver.Pair(() -> queue.offer(VALUE), take);
            }
            case RANDOM -> () -> put(path, Driver.randomKey());
            case BARRIER -> barrier(path);
            case KEYED -> {
                long[] keys = {0};
                yield () -> {
                    var lock = new InterProcessMutex(client, path + "/" + keys[0]++);
                    lock.acquire();
                    lock.release();
                };
            }
            default -> throw new UnsupportedOperationException(operation.toString());
        };
    }

    @Override
    public Driver.AsyncPut asyncPut(String name) throws Exception {
        client.create().orSetData().forPath("/" + name, VALUE);
        return (key, value) -> {
            CompletableFuture<Integer> code = new CompletableFuture<>();
            BackgroundCallback done = (source, event) -> code.complete(event.getResultCode());
            if (begun.get(key)) {
                client.setData().inBackground(done).forPath("/" + name + "/" + key, value);
            } else {
                client.create().inBackground(done).forPath("/" + name + "/" + key, value);
                begun.set(key);
            }
            return code.thenAccept(result -> Driver.check(result == 0));
        };
    }

    @Override
    public Consumer<byte[]> writer(String name) throws Exception {
        client.create().orSetData().forPath("/" + name, VALUE);
        return value -> {
            try {
                client.setData().inBackground().forPath("/" + name, value);
            } catch (Exception e) { // Curator declares no narrower type
                throw new IllegalStateException(e);
            }
        };
    }

    @Override
    public void watch(String name, Consumer<byte[]> listener) throws InterruptedException {
        CountDownLatch loaded = new CountDownLatch(1);
        CuratorCache cache = CuratorCache.build(client, "/" + name, CuratorCache.Options.SINGLE_NODE_CACHE);
        cache.listenable()
                .addListener(CuratorCacheListener.builder()
                        .forChanges((before, after) -> listener.accept(after.getData()))
                        .forInitialized(loaded::countDown)
                        .build());
        cache.start();
        loaded.await();
    }

    @Override
    public Driver.Pair campaign(String name) throws Exception {
        LeaderLatch latch = new LeaderLatch(client, "/" + name);
        latch.start();
        return new Driver.Pair(latch::await, latch::close);
    }

    private void put(String parent, int key) throws Exception {
        if (CREATED.get(key) == 1) {
            client.setData().forPath(parent + "/" + key, VALUE);
        } else {
            client.create().orSetData().forPath(parent + "/" + key, VALUE);
            CREATED.set(key, 1);
        }
    }

    private Driver.Call read(String path) {
        return () -> Driver.check(client.getData().forPath(path).length == VALUE.length);
    }

    /** Uses a new path for each round: a fast party must not enter while others still leave. */
    private Driver.Call barrier(String path) {
        AtomicLong round = new AtomicLong();
        return () -> {
            var barrier =
                    new DistributedDoubleBarrier(client, path + "/" + round.incrementAndGet(), Operation.CONTENDERS);
            barrier.enter();
            barrier.leave();
        };
    }
}
