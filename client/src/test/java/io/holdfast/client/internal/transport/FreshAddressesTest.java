// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class FreshAddressesTest {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
    private static final InetAddress[] FOUND = {InetAddress.getLoopbackAddress()};

    private final AtomicLong now = new AtomicLong();
    private final FreshAddresses fresh = new FreshAddresses("n1.Example.org", now::get);
    private final List<String> asked = new ArrayList<>();

    private void refresh(CompletableFuture<InetAddress[]> result) {
        fresh.refresh(name -> {
            asked.add(name);
            return result;
        });
    }

    @Test
    void spellings_doNotRepeat_whileTheJvmCachesThem() {
        for (int i = 0; i < 2 * 31; i++) {
            refresh(CompletableFuture.completedFuture(FOUND));
            now.addAndGet(SECOND / 2);
        }
        assertThat(asked)
                .hasSize(31)
                .doesNotHaveDuplicates()
                .doesNotContain("n1.Example.org")
                .allMatch("n1.example.org"::equalsIgnoreCase);
    }

    @Test
    void lookUpThatHangs_staysTheOnlyOne() {
        refresh(new CompletableFuture<>());
        now.addAndGet(5 * SECOND);
        refresh(new CompletableFuture<>());
        assertThat(asked).hasSize(1);
        assertThat(fresh.get()).isNull();
    }

    @Test
    void addresses_outlastAFailure_butNotTheCacheOfTheJvm() {
        refresh(CompletableFuture.completedFuture(FOUND));
        now.addAndGet(29 * SECOND);
        refresh(CompletableFuture.failedFuture(new UnknownHostException()));
        assertThat(fresh.get()).isSameAs(FOUND);
        now.addAndGet(SECOND);
        assertThat(fresh.get()).isNull();
    }
}
