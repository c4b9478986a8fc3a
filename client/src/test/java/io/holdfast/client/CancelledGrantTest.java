// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.lock.SharedLock;
import io.holdfast.protocol.v1.Command;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The grant of a cancelled future goes back although the callback executor is busy. */
@Timeout(20)
class CancelledGrantTest {
    private final FakeCluster cluster = new FakeCluster(1);
    private final BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();
    private HoldfastClient client;

    @BeforeEach
    void connect() {
        client = cluster.client().callbackExecutor(tasks::add).connect();
    }

    @AfterEach
    void close() {
        client.close();
        cluster.close();
    }

    /** Runs some tasks of the executor, and cancels the future when the next one waits. */
    private void cancelAfter(int runTasks, CompletableFuture<?> future) throws InterruptedException {
        for (int i = 0; i < runTasks; i++) {
            tasks.take().run();
        }
        await().until(() -> !tasks.isEmpty());
        assertThat(future.cancel(false)).isTrue();
    }

    private long received(Predicate<Command> kind) {
        return List.copyOf(cluster.received).stream().filter(kind).count();
    }

    @Test
    void lock_thatArrivesAfterTheCancellation() throws Exception {
        SharedLock lock = client.lock("lock");
        cluster.delayResults(client, true);
        CompletableFuture<LockHandle> unwanted = lock.acquireAsync();
        cluster.await(() -> cluster.isLocked("lock"));

        assertThat(unwanted.cancel(false)).isTrue();
        cluster.delayResults(client, false);

        assertThat(lock.tryAcquire(Duration.ofSeconds(10))).isNotNull();
    }

    @Test
    void permit_thatWaitsForTheExecutor_goesBackOnce() throws Exception {
        var semaphore = client.semaphore("permits", 1);

        cancelAfter(0, semaphore.acquireAsync());

        await().until(() -> received(command -> command.getSemaphore().hasRelease()) == 1);
        tasks.take().run();
        semaphore.acquire(); // follows a second release
        assertThat(received(command -> command.getSemaphore().hasRelease())).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void term_thatWaitsForTheExecutor(int runTasks) throws Exception {
        var election = client.election("election");

        cancelAfter(runTasks, election.campaignAsync("first"));

        assertThat(election.campaign("second").isLeader()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void actionOfABarrier_thatWaitsForTheExecutor(int runTasks) throws Exception {
        cancelAfter(runTasks, client.barrier("barrier", 1, () -> {}).awaitAsync());

        await().until(() ->
                received(command -> command.getBarrier().getActionDone().getFailed()) == 1);
    }
}
