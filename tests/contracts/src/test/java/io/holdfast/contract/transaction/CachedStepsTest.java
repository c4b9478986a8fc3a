// SPDX-License-Identifier: Apache-2.0
package io.holdfast.contract.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.dict.CacheOptions;
import io.holdfast.client.dict.CachedDict;
import io.holdfast.client.dict.DictSteps;
import io.holdfast.client.dict.SharedDict;
import io.holdfast.client.step.Step;
import io.holdfast.contract.SharedCluster;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests optimistic transactions on a dict that the client caches. */
class CachedStepsTest {
    @RegisterExtension
    static final SharedCluster shared = new SharedCluster();

    private final SharedDict<String, String> dict = shared.client().dict(shared.name());
    private final DictSteps<String, String> step = dict.step();

    private static void transact(Step<?>... steps) {
        shared.client().transact(attempt -> {
            attempt.then(steps);
            return true;
        });
    }

    @Test
    void stepsThatChangeNothing_leaveTheCacheReadable_withoutAnotherMessage() {
        dict.put("k", "v");
        try (CachedDict<String, String> cache = dict.cached(CacheOptions.DEFAULT.timeout(Duration.ZERO))) {
            for (int i = 0; i < 20; i++) {
                transact(
                        step.remove("absent"),
                        step.remove("k", "x"),
                        step.putIfAbsent("k", "x"),
                        step.replace("absent", "x"),
                        step.replace("k", "x", "y"));

                assertThat(cache.get("k")).isEqualTo("v");
            }
        }
    }

    @Test
    void resultsAboveTheirLimit_preventNoCommit() {
        dict.put("k", "v".repeat(720_000));
        try (CachedDict<String, String> cache = dict.cached()) {
            transact(step.putIfAbsent("k", "x"), step.putIfAbsent("k", "x"), step.remove("k"));

            assertThat(cache.size()).isZero();
        }
    }
}
