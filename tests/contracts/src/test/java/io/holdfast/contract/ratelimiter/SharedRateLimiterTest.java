// SPDX-License-Identifier: Apache-2.0
package io.holdfast.contract.ratelimiter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.errors.ClientClosedException;
import io.holdfast.client.errors.WouldWaitException;
import io.holdfast.client.ratelimiter.Rate;
import io.holdfast.client.ratelimiter.RateLimiterInfo;
import io.holdfast.client.ratelimiter.Reservation;
import io.holdfast.client.ratelimiter.SharedRateLimiter;
import io.holdfast.client.transaction.Transaction;
import io.holdfast.client.value.SharedValue;
import io.holdfast.client.value.Typecode;
import io.holdfast.contract.Await;
import io.holdfast.contract.KindSample;
import io.holdfast.contract.OtherThread;
import io.holdfast.contract.SharedCluster;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class SharedRateLimiterTest {
    @RegisterExtension
    static final SharedCluster shared = new SharedCluster();

    static final KindSample<SharedRateLimiter> SAMPLE = KindSample.of(
            (client, name) -> client.rateLimiter(name, Rate.perSecond(1_000)), SharedRateLimiter::tryAcquire);

    private static final Rate DAILY = Rate.of(2, Duration.ofDays(2));

    @Test
    void clients_shareTheBucketOfEachKey() throws Exception {
        SharedRateLimiter limiter = shared.client().rateLimiter(shared.name(), DAILY);
        SharedRateLimiter others = shared.other().rateLimiter(limiter.name(), DAILY);
        assertThat(limiter.forKey("a").tryAcquire()).isTrue();
        assertThat(others.forKey("a").tryAcquireAsync(2, Duration.ofHours(1)).get())
                .isFalse();
        assertThat(others.forKey("b").reserve(2, Duration.ZERO)).isEqualTo(new Reservation(true, Duration.ZERO, 0));
        assertThat(others.forKey("a").tryAcquire(1, Duration.ZERO)).isTrue();
        assertThat(limiter.inspect())
                .extracting(RateLimiterInfo::rate, RateLimiterInfo::keys)
                .containsExactly(DAILY, 2L);
    }

    @Test
    @SuppressWarnings("DistinctVarargsChecker") // two calls
    void delayedPermits_arrive_andTheirKeyLeavesNothing() throws Exception {
        SharedRateLimiter limiter = shared.client().newRateLimiter(Rate.of(1, Duration.ofMillis(20)));
        CompletableFuture.allOf(limiter.acquireAsync(1), limiter.acquireAsync(1))
                .get();
        limiter.acquire();
        Await.until(() -> limiter.inspect().keys() == 0);
    }

    @Test
    void delay_endsWithAnInterrupt_orWithTheClient() throws Exception {
        CompletableFuture<Void> future;
        OtherThread<Void> blocked;
        try (HoldfastClient client = shared.cluster().connect()) {
            SharedRateLimiter limiter = client.newRateLimiter(DAILY);
            limiter.acquire(2);
            future = limiter.acquireAsync(1);
            blocked = OtherThread.runs(() -> limiter.acquire());
            OtherThread<Void> interrupted = OtherThread.runs(() -> limiter.acquire());
            Await.until(() -> limiter.reserve(1, Duration.ZERO).delay().compareTo(Duration.ofDays(3)) > 0);
            interrupted.interrupt();
            assertThatThrownBy(interrupted::result).hasCauseInstanceOf(InterruptedException.class);
        }
        assertThatThrownBy(future::get).hasCauseInstanceOf(ClientClosedException.class);
        assertThatThrownBy(blocked::result).hasCauseInstanceOf(ClientClosedException.class);
    }

    @Test
    void step_takesPermitsOnlyTogetherWithTheOtherSteps() {
        HoldfastClient client = shared.client();
        SharedRateLimiter limiter = client.newRateLimiter(DAILY).forKey("a");
        SharedValue<Long> sent = client.newValue(Typecode.INT64, 0L);
        Transaction sending = client.transaction()
                .then(sent.step().addAndGet(1L), limiter.step().acquire(1));
        Transaction failing = client.transaction()
                .then(
                        limiter.step().acquire(2),
                        client.newList(String.class).step().pop(0));

        assertThatThrownBy(failing::commit).isInstanceOf(IndexOutOfBoundsException.class);
        sending.commit();
        sending.commit();
        assertThatThrownBy(sending::commit).isInstanceOf(WouldWaitException.class);

        assertThat(sent.get()).isEqualTo(2);
        assertThat(limiter.reserve(1, Duration.ZERO).delay()).isBetween(Duration.ofHours(12), Duration.ofDays(1));
        assertThat(limiter.forKey("b").tryAcquire()).isTrue();
        SharedRateLimiter other = limiter.forKey("c");
        client.transaction().then(other.step().acquire(2)).commit();
        assertThat(other.tryAcquire()).isFalse();
        assertThatThrownBy(() -> limiter.step().acquire(0)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void wrongArguments_areRefused_andTakeNothing() {
        SharedRateLimiter limiter = shared.client().newRateLimiter(DAILY);
        assertThatThrownBy(() -> Rate.perSecond(0)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> limiter.acquire(0)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> limiter.acquire(3))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("burst");
        assertThatThrownBy(limiter.forKey("k".repeat(513))::tryAcquire).isInstanceOf(IllegalArgumentException.class);
        assertThat(limiter.inspect().keys()).isZero();
    }

    @Test
    void example_runs() throws Exception {
        HoldfastClient client = shared.client();
        // example: rate_limiter
        SharedRateLimiter api = client.rateLimiter("example/api", Rate.perSecond(100));
        api.acquire(); // waits for a permit

        Reservation request = api.forKey("customer-7").reserve(1, Duration.ZERO);
        if (!request.reserved()) {
            System.out.println("retry after " + request.delay());
        }
        // end
        assertThat(request.reserved()).isTrue();
    }

    @Test
    void setRate_reachesOpenLimiters_andAnOpenWithTheOldRateKeepsIt() throws Exception {
        SharedRateLimiter limiter = shared.client().rateLimiter(shared.name(), DAILY);
        limiter.acquire(2);
        Rate faster = Rate.perSecond(1_000).burst(2);

        shared.other().rateLimiter(limiter.name(), DAILY).setRateAsync(faster).get();

        assertThat(limiter.tryAcquire(2, Duration.ofSeconds(1))).isTrue();
        assertThatThrownBy(() -> limiter.setRate(Rate.of(1, Duration.ofDays(366))))
                .isInstanceOf(IllegalArgumentException.class);
        assertThat(shared.other().rateLimiter(limiter.name(), DAILY).inspect().rate())
                .isEqualTo(faster);
    }
}
