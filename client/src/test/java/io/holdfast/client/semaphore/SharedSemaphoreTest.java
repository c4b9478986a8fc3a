// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.semaphore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.client.FakeCluster;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.errors.LeaseLostException;
import io.holdfast.client.errors.StaleTokenException;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.object.Guard;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Checks that the client does not return permits again after their session was lost. */
@Timeout(60)
class SharedSemaphoreTest {
    private FakeCluster cluster;
    private HoldfastClient client;

    @BeforeEach
    void connect() {
        cluster = new FakeCluster(1);
        client = cluster.client().connect();
    }

    @AfterEach
    void close() {
        client.close();
        cluster.close();
    }

    private long released() {
        return cluster.received.stream()
                .mapToLong(command -> command.getSemaphore().getRelease().getPermits())
                .sum();
    }

    private void loseTheSession() throws Exception {
        cluster.expireSessions();
        cluster.await(() -> cluster.openSessions() == 1);
    }

    @Test
    void permitsOfALostSession_areNotReturnedAgain() throws Exception {
        SharedSemaphore semaphore = client.semaphore("s", 5);
        semaphore.acquire(2);
        loseTheSession();
        assertThatThrownBy(() -> semaphore.release(2)).isInstanceOf(LeaseLostException.class);
        assertThat(released()).isZero();
        semaphore.release(2); // from now on, the client holds no permits, so a release adds permits
        assertThat(released()).isEqualTo(2);
    }

    @Test
    void permitsOfTheLivingSession_areReturnedFirst() throws Exception {
        SharedSemaphore semaphore = client.semaphore("s", 5);
        semaphore.acquire(2);
        loseTheSession();
        semaphore.acquire();
        semaphore.release();
        assertThat(released()).isEqualTo(1);
        semaphore.acquire();
        assertThatThrownBy(() -> semaphore.releaseAsync(2).join()).hasCauseInstanceOf(LeaseLostException.class);
        assertThat(released()).isEqualTo(2);
        assertThatThrownBy(semaphore::release).isInstanceOf(LeaseLostException.class);
        assertThat(released()).isEqualTo(2);
    }

    @Test
    void refusedRelease_ofPermitsOfALostSession_changesNothing() throws Exception {
        SharedSemaphore semaphore = client.semaphore("s", 5);
        semaphore.acquire();
        loseTheSession();
        semaphore.acquire();
        assertThatThrownBy(() -> semaphore.guardedBy(new Guard(1, 99)).release(2))
                .isInstanceOf(StaleTokenException.class);
        assertThatThrownBy(() -> semaphore.release(2)).isInstanceOf(LeaseLostException.class);
        assertThat(cluster.received)
                .last()
                .satisfies(command -> assertThat(
                                command.getSemaphore().getRelease().getPermits())
                        .isEqualTo(1));
    }

    @Test
    void permitsThatNobodyOwns_areReturnedInAnySession() throws Exception {
        SharedSemaphore semaphore = client.semaphore("s", 5, SemaphoreOptions.DEFAULT.ownedByNobody());
        semaphore.acquire(2);
        loseTheSession();
        semaphore.release(2);
        assertThat(released()).isEqualTo(2);
    }

    @Test
    void grantAfterTheFutureWasCancelled_isGivenBack() throws Exception {
        requireGivenBack(client.semaphore("s", 5));
    }

    @Test
    void grantThatNobodyWants_isGivenBack_whateverHasBecomeOfItsGuard() throws Exception {
        LockHandle held = client.lock("lock").acquire();
        requireGivenBack(client.semaphore("s", 5).guardedBy(held));
        assertThat(cluster.received)
                .filteredOn(command -> command.getSemaphore().hasRelease())
                .allMatch(command -> command.getGuardsCount() == 0);
        assertThat(cluster.received)
                .filteredOn(command -> command.getSemaphore().hasAcquire())
                .allMatch(command -> command.getGuardsCount() == 1);
    }

    private void requireGivenBack(SharedSemaphore semaphore) throws Exception {
        cluster.mute();
        int before = cluster.received.size();
        CompletableFuture<Void> acquiring = semaphore.acquireAsync(3);
        cluster.await(() -> cluster.received.size() > before);
        acquiring.cancel(false);
        cluster.unmute();
        cluster.breakStreams();
        cluster.await(() -> released() == 3);
    }

    /** Makes calls without reading their replies in between, and checks how many permits the client then holds. */
    private void assertHoldsAfter(int expected, Function<SharedSemaphore, List<CompletableFuture<?>>> calls)
            throws Exception {
        BlockingQueue<Runnable> replies = new LinkedBlockingQueue<>();
        client.close();
        client = cluster.client().callbackExecutor(replies::add).connect();
        SharedSemaphore semaphore = client.semaphore("semaphore", 3);
        List<CompletableFuture<?>> all = calls.apply(semaphore);
        semaphore.release(1);
        while (!all.stream().allMatch(CompletableFuture::isDone)) {
            replies.take().run();
        }
        loseTheSession();
        assertThatThrownBy(() -> semaphore.release(9))
                .isInstanceOf(LeaseLostException.class)
                .hasMessageStartingWith(expected + " permit(s)");
    }

    @Test
    void release_behindAnUnansweredAcquire_returnsItsPermits() throws Exception {
        assertHoldsAfter(1, it -> List.of(it.acquireAsync(2), it.acquireAsync(1), it.releaseAsync(1)));
    }

    @Test
    void release_behindARefusedAcquire_returnsThePermitsOfTheNext() throws Exception {
        assertHoldsAfter(1, it -> List.of(it.guardedBy(new Guard(1, 99)).acquireAsync(1), it.acquireAsync(2)));
    }

    @Test
    void release_behindARefusedRelease_returnsThePermitsThatItLeft() throws Exception {
        assertHoldsAfter(
                1,
                it -> List.of(it.acquireAsync(2), it.guardedBy(new Guard(1, 99)).releaseAsync(2)));
    }

    @Test
    void release_behindAnUnansweredDrain_returnsItsPermits() throws Exception {
        assertHoldsAfter(1, it -> List.of(it.drainPermitsAsync()));
    }
}
