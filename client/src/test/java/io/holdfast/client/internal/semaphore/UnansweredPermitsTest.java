// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.semaphore;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Checks which permits of unanswered acquires a release returns. */
class UnansweredPermitsTest {
    @Test
    void release_returnsOnlyPermitsThatWereGrantedBeforeIt() {
        UnansweredPermits unanswered = new UnansweredPermits();
        UnansweredPermits.Acquire before = unanswered.add(1, 2);
        UnansweredPermits.Acquire after = unanswered.add(1, 3);
        List<Long> returned = new ArrayList<>();
        unanswered.claim(1, 5, CompletableFuture.completedFuture(11L));
        after.grant.complete(new UnansweredPermits.Grant(12, returned::add));
        before.grant.complete(new UnansweredPermits.Grant(10, returned::add));
        assertThat(returned).containsExactly(2L);
    }
}
