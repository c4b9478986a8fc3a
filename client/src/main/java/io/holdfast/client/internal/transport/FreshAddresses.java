// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.transport;

import java.net.InetAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The addresses of one host name by a look-up that has bypassed the cache of the JVM. That cache keeps an address for
 * 30 s and a failure for 10 s, and a library must not change these settings of its program. But the cache distinguishes
 * upper and lower case, and name services do not (RFC 4343). So each look-up spells the name in another way.
 *
 * <p>This class is thread-safe.
 */
final class FreshAddresses {
    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Time after which the JVM has forgotten a look-up. */
    private static final long CACHED_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** Number of other spellings of five letters. With one each second, none returns while it is cached. */
    private static final int SPELLINGS = 31;

    private final String host;
    private final LongSupplier nanoTime;
    private int spelling;
    private boolean isUnderWay;
    private long begunAt;
    private InetAddress @Nullable [] found;
    private long foundAt;

    FreshAddresses(String host, LongSupplier nanoTime) {
        this.host = host;
        this.nanoTime = nanoTime;
        this.begunAt = nanoTime.getAsLong() - INTERVAL_NANOS;
    }

    /** Returns the addresses; null if the cache of the JVM is at least as new. */
    synchronized InetAddress @Nullable [] get() {
        return nanoTime.getAsLong() - foundAt < CACHED_NANOS ? found : null;
    }

    /** Begins a look-up, unless one is under way or has begun within the last second. */
    @SuppressWarnings("FutureReturnValueIgnored") // nobody waits for this look-up
    synchronized void refresh(Function<String, CompletableFuture<InetAddress[]>> lookUp) {
        long now = nanoTime.getAsLong();
        if (!isUnderWay && now - begunAt >= INTERVAL_NANOS) {
            isUnderWay = true;
            begunAt = now;
            spelling = spelling % SPELLINGS + 1;
            lookUp.apply(spell()).whenComplete((addresses, failure) -> ended(addresses));
        }
    }

    private synchronized void ended(InetAddress @Nullable [] addresses) {
        isUnderWay = false;
        if (addresses != null) {
            found = addresses;
            foundAt = nanoTime.getAsLong();
        }
    }

    /** Returns the name with the other case for each letter whose bit is set in the number of the spelling. */
    private String spell() {
        char[] name = host.toCharArray();
        int bits = spelling;
        for (int i = 0; i < name.length; i++) {
            if (Character.isLetter(name[i])) {
                if ((bits & 1) == 1) {
                    name[i] = Character.isUpperCase(name[i])
                            ? Character.toLowerCase(name[i])
                            : Character.toUpperCase(name[i]);
                }
                bits >>= 1;
            }
        }
        return new String(name);
    }
}
