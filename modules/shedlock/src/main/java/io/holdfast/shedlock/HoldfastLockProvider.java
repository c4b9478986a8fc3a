// SPDX-License-Identifier: Apache-2.0
package io.holdfast.shedlock;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.dict.SharedDict;
import io.holdfast.client.errors.ObjectDeletedException;
import io.holdfast.client.errors.SessionLostException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import net.javacrumbs.shedlock.core.AbstractSimpleLock;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.support.Utils;
import org.jspecify.annotations.Nullable;

/**
 * Provides the locks of ShedLock, and can extend them. Thread-safe. Each call blocks for one command, and throws the
 * exceptions of the client.
 *
 * <p>Each lock is an entry with a time to live in one dict. It does not end with the session, because ShedLock promises
 * that a job is protected for {@code lockAtMostFor}, and that {@code lockAtLeastFor} outlasts its process. The cluster
 * measures these times, so the clocks of the instances need not agree.
 *
 * <p>If the client has no session when the provider is created, or the dict is deleted, the next call opens the dict.
 */
public final class HoldfastLockProvider implements ExtensibleLockProvider {
    /** Name of the dict unless the program chooses another one. */
    public static final String DEFAULT_NAME = "shedlock";

    private static final Duration SHORTEST = Duration.ofMillis(1);

    /** Number of deleted dicts and lost sessions after which one call fails. */
    private static final int MOST_FAILURES = 10;

    private final HoldfastClient client;
    private final String name;

    /** The dict; null until the next call opens it. */
    private volatile @Nullable SharedDict<String, String> opened;

    /** Opens the dict {@value #DEFAULT_NAME}, and creates it if it does not exist. The caller closes the client. */
    public HoldfastLockProvider(HoldfastClient client) {
        this(client, DEFAULT_NAME);
    }

    /** Opens the dict with this name, and creates it if it does not exist. The caller closes the client. */
    public HoldfastLockProvider(HoldfastClient client, String name) {
        this.client = client;
        this.name = Objects.requireNonNull(name, "name");
        this.opened = client.sessionId() == 0 ? null : client.dict(name, String.class, String.class);
    }

    @Override
    public Optional<SimpleLock> lock(LockConfiguration lock) {
        Hold hold = new Hold(lock, Utils.getHostname() + " " + UUID.randomUUID());
        return execute(hold::acquire) ? Optional.of(hold) : Optional.empty();
    }

    /** Executes a command that may take effect twice, again in the next session or in a new dict. */
    private boolean execute(Predicate<SharedDict<String, String>> command) {
        for (int failures = 1; ; failures++) {
            SharedDict<String, String> holders = opened;
            if (holders == null) {
                holders = client.dict(name, String.class, String.class);
                opened = holders;
            }
            try {
                return command.test(holders);
            } catch (ObjectDeletedException | SessionLostException e) {
                opened = null;
                if (failures == MOST_FAILURES) {
                    throw e;
                }
            }
        }
    }

    private static SharedDict<String, String> lasting(SharedDict<String, String> holders, Duration time) {
        return holders.expiringAfter(time.compareTo(SHORTEST) < 0 ? SHORTEST : time);
    }

    /** One hold. Its commands compare the holder, so that a hold that has expired never changes a later one. */
    private final class Hold extends AbstractSimpleLock {
        private final String holder;

        /** The instants of the configuration are of no use, because the wall clock may step. */
        private final long begun = System.nanoTime();

        Hold(LockConfiguration lock, String holder) {
            super(lock);
            this.holder = holder;
        }

        boolean acquire(SharedDict<String, String> holders) {
            String found = lasting(holders, lockConfiguration.getLockAtMostFor())
                    .putIfAbsent(lockConfiguration.getName(), holder);
            return found == null || found.equals(holder);
        }

        private boolean endAfter(SharedDict<String, String> holders, Duration time) {
            return lasting(holders, time).replace(lockConfiguration.getName(), holder, holder);
        }

        @Override
        protected void doUnlock() {
            execute(holders -> {
                Duration left = lockConfiguration.getLockAtLeastFor().minusNanos(System.nanoTime() - begun);
                return left.compareTo(Duration.ZERO) <= 0
                        ? holders.remove(lockConfiguration.getName(), holder)
                        : endAfter(holders, left);
            });
        }

        @Override
        protected Optional<SimpleLock> doExtend(LockConfiguration lock) {
            Hold next = new Hold(lock, holder);
            return execute(holders -> endAfter(holders, lock.getLockAtMostFor()))
                    ? Optional.of(next)
                    : Optional.empty();
        }
    }
}
