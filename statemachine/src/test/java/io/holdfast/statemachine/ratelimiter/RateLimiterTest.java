// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.ratelimiter;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.Outcome;
import io.holdfast.protocol.v1.RateLimiterReply;
import io.holdfast.statemachine.Script;
import io.holdfast.statemachine.log.LogItem;
import io.holdfast.statemachine.rows.RateLimiterRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.world.SeededRandom;
import io.holdfast.statemachine.world.UsageRecount;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RateLimiterTest {
    private final Script script = new Script();

    @Test
    void bucket_givesItsBurstAtOnce_andThenOnePermitForEachInterval() {
        script.play("""
                a open R rate_limiter 10 1s 3         | a created
                a rate_limiter.reserve R k 2 0        | a in 0 left 1
                b rate_limiter.reserve R k 2 0        | b not before 100ms left 1
                b rate_limiter.reserve R k 2 100ms    | b in 100ms left 0
                a rate_limiter.reserve R k 1          | a in 200ms left 0
                a rate_limiter.reserve R other 3 0    | a in 0 left 0
                tick 299ms                            | -
                a rate_limiter.reserve R k 1 0        | a not before 1ms left 0
                tick 600ms                            | -
                a rate_limiter.reserve R k 3 0        | a in 0 left 0
                a rate_limiter.reserve R k 1 0        | a not before 100ms left 0
                """);
    }

    @Test
    void resending_chargesOnce_andNeitherARestartNorTheEndOfASessionReturnsPermits() {
        script.play("""
                a open R rate_limiter 1 1s 2      | a created
                a rate_limiter.reserve R k 1      | a in 0 left 1
                a again 2                         | a in 0 left 1
                expire a                          | -
                restart                           | -
                b rate_limiter.reserve R k 2      | b in 1000ms left 0
                """);
    }

    @Test
    void permitsThatBecomeUsable_neverExceedBurstAndRate_inAnyInterval() {
        SeededRandom random = new SeededRandom(1);
        script.play("a open R rate_limiter 3 1000 4 | a created");
        List<Long> usable = new ArrayList<>();
        for (int i = 0; i < 400; i++) {
            script.tick(random.oneIn(20) ? 5_000 : random.below(300));
            int permits = random.between(1, 4);
            RateLimiterReply reply =
                    reserve("k", permits, (long) random.below(1_000)).getDone().getRateLimiter();
            if (reply.getReserved()) {
                usable.addAll(Collections.nCopies(permits, script.kernel().logTime() + reply.getDelayNanos()));
            }
        }

        assertThat(usable).isSorted().hasSizeGreaterThan(200);
        long excess = Long.MIN_VALUE;
        for (int first = 0; first < usable.size(); first++) {
            for (int last = first; last < usable.size(); last++) {
                excess = Math.max(excess, (last - first + 1 - 4) * 1_000L - 3 * (usable.get(last) - usable.get(first)));
            }
        }
        assertThat(excess).isZero();
    }

    @Test
    void fullBuckets_leaveNoRows_evenIfTheirTimersNeedSeveralEntries() {
        script.play("a open R rate_limiter 1 2s 2 | a created");
        for (int key = 0; key < 300; key++) {
            reserve("key" + key, 1, null);
        }
        reserve("key0", 1, null);
        UsageRecount.check(script.view());

        script.work(200);
        script.tick(2 * Script.SECOND);
        assertThat(script.finish()).hasSizeGreaterThan(2);
        assertThat(script.inspect(script.object("R")).getRateLimiter().getKeys())
                .isEqualTo(1);

        script.tick(2 * Script.SECOND);
        assertNoBuckets();
    }

    @Test
    void deletion_removesBucketsAndTimers_alsoIfSomeFireMeanwhile() {
        script.play("a open R rate_limiter 1 2s 2 | a created");
        for (int key = 0; key < 300; key++) {
            reserve("key" + key, 1 + key % 2, null);
        }
        script.work(200);
        script.play("""
                a delete R                     | a true
                tick 2s                        | -
                a rate_limiter.reserve R k 1   | a OBJECT_DELETED
                """);
        assertThat(script.finish()).hasSizeGreaterThan(2);
        assertNoBuckets();
    }

    @Test
    void wrongRatesAndRequests_areRefused() {
        script.play("""
                a open R rate_limiter 0 1s 1              | a INVALID_ARGUMENT
                a open R rate_limiter 2147483648 9s 1     | a INVALID_ARGUMENT
                a open R rate_limiter 1 0 1               | a INVALID_ARGUMENT
                a open R rate_limiter 11 10 1             | a INVALID_ARGUMENT
                a open R rate_limiter 1 1s 0              | a INVALID_ARGUMENT
                a open R rate_limiter 9 31536001s 1       | a INVALID_ARGUMENT
                a open R rate_limiter 1 1s 31536001       | a INVALID_ARGUMENT
                a open R rate_limiter 1 1s 2              | a created
                a open R rate_limiter 1 1s 3              | a OBJECT_MISMATCH
                a rate_limiter.reserve R k 0              | a INVALID_ARGUMENT
                a rate_limiter.reserve R k 3              | a INVALID_ARGUMENT
                a rate_limiter.reserve R k 2147483648     | a INVALID_ARGUMENT
                a open L lock                             | a created
                a rate_limiter.reserve L k 1              | a OBJECT_MISMATCH
                a rate_limiter.reserve R k 2 -1           | a in 0 left 0
                """);
    }

    @Test
    void limits_areNamed_andChangeNothing() {
        script.play("""
                a open R rate_limiter 1 31536000s 1    | a created
                a rate_limiter.reserve R k 1           | a in 0 left 0
                a rate_limiter.reserve R k 1           | a in 31536000000ms left 0
                """);
        assertThat(reserve("k", 1, null).getRefused().getBound()).isEqualTo("limiter-days");
        assertThat(reserve("k".repeat(513), 1, null).getRefused().getBound()).isEqualTo("limiter-key-bytes");
        assertThat(reserve("k".repeat(512), 1, null).hasDone()).isTrue();

        script.change(context -> {
            context.rows().setVersion(ClusterVersions.LATEST);
            Key key = RateLimiterMachine.RATE_LIMITERS.key(script.object("R").value());
            RateLimiterRow row = context.rows().require(RateLimiterMachine.RATE_LIMITERS, key);
            context.rows()
                    .update(
                            RateLimiterMachine.RATE_LIMITERS,
                            key,
                            row.toBuilder().setBuckets(Limits.KEYS_PER_LIMITER).build());
        });
        assertThat(reserve("new", 1, null).getRefused().getBound()).isEqualTo("keys-per-limiter");
        script.play("""
                a rate_limiter.reserve R k 1 0         | a not before 63072000000ms left 0
                tick 31536000s                         | -
                a rate_limiter.reserve R new 1         | a in 0 left 0
                a rate_limiter.reserve R k 1           | a in 31536000000ms left 0
                """);
    }

    @Test
    void lowDisk_refusesOnlyNewKeys() {
        script.play("""
                a open R rate_limiter 1 1s 2    | a created
                a rate_limiter.reserve R k 1    | a in 0 left 1
                """);
        for (String key : List.of("k", "new")) {
            LogItem.Builder item = script
                    .item(
                            script.session("a"),
                            RateLimiterDsl.reserve(script.object("R").value(), key, 1, null))
                    .toBuilder();
            item.getCommandBuilder().setLowDisk("n1");
            script.apply(item.build());
            assertThat(script.reported()).isEqualTo(key.equals("k") ? "a in 0 left 0" : "a RESOURCE_EXHAUSTED");
        }
        script.tick(2 * Script.SECOND);
        assertNoBuckets();
    }

    @Test
    void clusterOfVersion6_refusesTheKind() {
        script.version(ClusterVersions.RATE_LIMITERS - 1).play("a open R rate_limiter 1 1s 1 | a UNSUPPORTED");
    }

    private Outcome reserve(String key, int permits, @Nullable Long maxDelay) {
        return script.call(
                script.session("a"), RateLimiterDsl.reserve(script.object("R").value(), key, permits, maxDelay));
    }

    private void assertNoBuckets() {
        for (Table<?> table :
                List.<Table<?>>of(RateLimiterMachine.BUCKETS, RateLimiterMachine.BUCKET_TIMERS, Tables.TIMERS)) {
            assertThat(script.view().scan(table, table.key(), 1))
                    .as("%s", table)
                    .isEmpty();
        }
        UsageRecount.check(script.view());
    }
}
