// SPDX-License-Identifier: Apache-2.0
package io.holdfast.shedlock;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.dict.SharedDict;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import net.javacrumbs.shedlock.core.AbstractSimpleLock;
import net.javacrumbs.shedlock.core.ClockProvider;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.support.Utils;

/**
 * Provides the locks of ShedLock, and can extend them. Thread-safe. Each call blocks for one command, and throws the
 * exceptions of the client.
 *
 * <p>Each lock is an entry with a time to live in one dict. It does not end with the session, because ShedLock promises
 * that a job is protected for {@code lockAtMostFor}, and that {@code lockAtLeastFor} outlasts its process. The cluster
 * measures these times, so the clocks of the instances need not agree.
 */
public final class HoldfastLockProvider implements ExtensibleLockProvider {
    /** Name of the dict unless the program chooses another one. */
    public static final String DEFAULT_NAME = "shedlock";

    private static final Duration SHORTEST = Duration.ofMillis(1);

    private final SharedDict<String, String> holders;

    /** Opens the dict {@value #DEFAULT_NAME}, and creates it if it does not exist. The caller closes the client. */
    public HoldfastLockProvider(HoldfastClient client) {
        this(client, DEFAULT_NAME);
    }

    /** Opens the dict with this name, and creates it if it does not exist. The caller closes the client. */
    public HoldfastLockProvider(HoldfastClient client, String name) {
        this.holders = client.dict(name, String.class, String.class);
    }

    @Override
    public Optional<SimpleLock> lock(LockConfiguration lock) {
        String holder = Utils.getHostname() + " " + UUID.randomUUID();
        return lasting(lock.getLockAtMostFor()).putIfAbsent(lock.getName(), holder) == null
                ? Optional.of(new Hold(lock, holder))
                : Optional.empty();
    }

    private SharedDict<String, String> lasting(Duration time) {
        return holders.expiringAfter(time.compareTo(SHORTEST) < 0 ? SHORTEST : time);
    }

    /** One hold. Its commands compare the holder, so that a hold that has expired never changes a later one. */
    private final class Hold extends AbstractSimpleLock {
        private final String holder;

        Hold(LockConfiguration lock, String holder) {
            super(lock);
            this.holder = holder;
        }

        @Override
        protected void doUnlock() {
            Duration left = Duration.between(ClockProvider.now(), lockConfiguration.getLockAtLeastUntil());
            if (left.isNegative() || left.isZero()) {
                holders.remove(lockConfiguration.getName(), holder);
            } else {
                lasting(left).replace(lockConfiguration.getName(), holder, holder);
            }
        }

        @Override
        protected Optional<SimpleLock> doExtend(LockConfiguration lock) {
            return lasting(lock.getLockAtMostFor()).replace(lock.getName(), holder, holder)
                    ? Optional.of(new Hold(lock, holder))
                    : Optional.empty();
        }
    }
}
