// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Suppliers;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.hash.HashCode;
import com.google.common.hash.HashFunction;
import com.google.common.hash.Hashing;
import io.holdfast.protocol.text.TextInput;
import io.holdfast.protocol.v1.User;
import io.holdfast.server.threads.NodeThreads;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.LoggerFactory;

/**
 * Checks passwords on one thread, so that guessing uses at most one processor. It remembers the results, because each
 * connection of a client sends the password again. Safe for any thread.
 *
 * <p>After {@value #FAILURES} wrong passwords for one user from one address, it checks only one a second. Other
 * addresses and other users are not affected, so an attacker cannot lock them out.
 */
final class PasswordChecks implements AutoCloseable {
    static final int FAILURES = 10;
    static final int QUEUED = 64;
    private static final int REMEMBERED = 10_000;

    private final LongSupplier nanoTime;
    private final ThreadPoolExecutor thread;
    /** Shares of addresses, because the user of a caller is not known before the check. */
    private final UserShares shares = new UserShares(QUEUED);

    /** Keyed hash for the cache, which must not contain passwords. A node without users needs no ciphers. */
    private final Supplier<HashFunction> fingerprint = Suppliers.memoize(() -> {
        byte[] key = new byte[32];
        new SecureRandom().nextBytes(key);
        return Hashing.hmacSha256(key);
    });

    private final Cache<HashCode, CompletableFuture<Boolean>> results =
            CacheBuilder.newBuilder().maximumSize(REMEMBERED).build();
    private final Cache<String, TokenBucket> failures = CacheBuilder.newBuilder()
            .maximumSize(REMEMBERED)
            .expireAfterAccess(Duration.ofMinutes(1))
            .build();

    PasswordChecks(String node, LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.thread = NodeThreads.single("passwords-" + node); // the shares bound its queue
    }

    /**
     * Returns whether the user has that password.
     *
     * @throws LoginException if the password is not checked now
     */
    synchronized CompletableFuture<Boolean> matches(User user, String password, String address) {
        TokenBucket allowed = failures.asMap()
                .computeIfAbsent(
                        user.getName() + " " + address, key -> new TokenBucket(1, FAILURES, nanoTime.getAsLong()));
        // Even a remembered password is refused. Otherwise the answer would still tell right from wrong ones.
        if (!allowed.hasToken(nanoTime.getAsLong())) {
            throw new LoginException("Too many wrong passwords came from this address. Try again later.", true);
        }
        HashCode key = fingerprint.get().hashString(user.getPasswordHash() + password, UTF_8);
        CompletableFuture<Boolean> known = results.getIfPresent(key);
        if (known != null) {
            return known;
        }
        CompletableFuture<Boolean> result = run(address, () -> check(user, password));
        results.put(key, result);
        allowed.take(nanoTime.getAsLong()); // before the result, so that parallel guesses count too
        return result;
    }

    /**
     * Accepts a password also with the additions of an editor, which {@code $(cat file)} keeps. Clients cannot remove
     * them, because earlier releases have stored passwords with a byte order mark.
     */
    private static boolean check(User user, String password) {
        if (!Passwords.matches(password, user.getPasswordHash())) {
            String bare = TextInput.bare(password);
            return !bare.equals(password) && Passwords.matches(bare, user.getPasswordHash());
        }
        if (password.startsWith("\uFEFF")) {
            LoggerFactory.getLogger(PasswordChecks.class)
                    .warn("password begins with a byte order mark; set it again user={}", user.getName());
        }
        return true;
    }

    /**
     * Runs a slow task on the thread.
     *
     * @param address the address of the caller; empty for an administrator
     * @throws LoginException if too many tasks wait
     */
    <T> CompletableFuture<T> run(String address, Supplier<T> task) {
        long caller = fingerprint.get().hashString(address, UTF_8).asLong();
        if (!shares.tryTake(caller)) {
            throw tooMany();
        }
        try {
            return CompletableFuture.supplyAsync(
                    () -> {
                        shares.release(caller);
                        return task.get();
                    },
                    thread);
        } catch (RejectedExecutionException e) { // the node stops
            shares.release(caller);
            throw tooMany();
        }
    }

    private static LoginException tooMany() {
        return new LoginException("The node checks too many passwords (limit " + QUEUED + "). Try again later.", true);
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
