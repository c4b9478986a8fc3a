// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.object;

import io.holdfast.cli.common.ExitCode;
import io.holdfast.client.ConnectionState;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.errors.HoldfastException;
import io.holdfast.client.errors.SessionLostException;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.lock.LockInfo;
import io.holdfast.client.lock.SharedMutex;
import io.holdfast.client.lock.SharedReadWriteLock;
import io.holdfast.protocol.Limits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs a program while it holds a lock. */
@Command(
        name = "lock",
        showEndOfOptionsDelimiterInUsageHelp = true,
        description = {
            "Runs a command while it holds a lock, and ends with the exit code of that command.",
            "The command gets the fencing token in HOLDFAST_LOCK_TOKEN. If the lock may be lost, the command and its children get SIGTERM, and the exit code is 76. Signals are passed on to the command."
        })
public final class LockCommand extends ProgramSubcommand {
    /** Time between two checks for a forced release, which the cluster does not report to the holder. */
    private static final long CHECK_MILLIS = 500;

    private static final long SUSPENDED_CHECK_MILLIS = 20;

    @Option(
            names = "--lock-key",
            paramLabel = "KEY",
            description = "Locks this key of the lock table NAME. A key leaves nothing behind.")
    private @Nullable String key;

    @Option(
            names = "--lease",
            paramLabel = "DURATION",
            description = "Stops the command and frees the lock this long after the grant. Default: no limit.")
    private @Nullable Duration lease;

    @Option(names = "--read", description = "Holds the read lock of the read/write lock NAME, beside other readers.")
    private boolean read;

    @Option(names = "--write", description = "Holds the write lock of the read/write lock NAME.")
    private boolean write;

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            description =
                    "Ends with 75 if the lock is not granted in this time, for example 0s or 5m. Default: no limit.")
    private Duration timeout = FOREVER;

    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "COMMAND",
            description = "The program and its arguments, after --.")
    private List<String> command = new ArrayList<>();

    @Override
    Duration timeout() {
        return timeout;
    }

    @Override
    int run(HoldfastClient client) throws InterruptedException {
        checkOptions();
        LockHandle held = resumption(client).await(() -> {
            SharedMutex lock = lease == null ? open(client) : open(client).withLease(lease);
            return time -> acquire(client, lock, time);
        });
        if (held == null) {
            return timedOut("'" + label() + "' was not granted in time; 'inspect' shows its holder");
        }
        CompletableFuture<String> lost = watch(client, held);
        try (held) {
            OptionalInt code = runProgram(command, Objects.requireNonNullElse(key, ""), held.token(), lost);
            if (code.isPresent()) {
                held.release(); // fails if the lock was lost since the last check
                return code.getAsInt();
            }
        } catch (IllegalMonitorStateException | HoldfastException e) {
            lost.complete(String.valueOf(e.getMessage()));
        }
        warn("the lock '" + label() + "' may have been lost while its command ran: " + lost.join());
        return ExitCode.LOCK_LOST;
    }

    /** Waits for a grant, and for the end of a suspension, in which the program must not start. */
    private static @Nullable LockHandle acquire(HoldfastClient client, SharedMutex lock, Duration time)
            throws InterruptedException {
        LockHandle held = lock.tryAcquire(time);
        if (held == null) {
            return null;
        }
        long session = client.sessionId();
        while (client.state() == ConnectionState.SUSPENDED) {
            Thread.sleep(SUSPENDED_CHECK_MILLIS);
        }
        if (client.state() == ConnectionState.LOST || client.sessionId() != session) {
            var _ = held.releaseAsync(); // a lock without an owner outlives the session
            throw new SessionLostException("The session was lost before the command could start.");
        }
        return held;
    }

    private void checkOptions() {
        if (key != null ? read || write : read && write) {
            throw usage("use only one of --read, --write and --lock-key");
        }
        if (key != null) {
            requireBytes("--lock-key", key, 1, Limits.LOCK_KEY_BYTES);
        }
        if (lease != null && lease.compareTo(Duration.ZERO) <= 0) {
            throw usage("--lease must be positive; leave it out for no limit");
        }
    }

    private SharedMutex open(HoldfastClient client) {
        if (read || write) {
            SharedReadWriteLock both = find(client)
                    .map(found -> readWriteLock(client, found))
                    .orElseGet(() -> created("read/write lock", client.readWriteLock(name)));
            return read ? both.readLock() : both.writeLock();
        }
        String part = key;
        return part == null
                ? find(client).map(found -> mutex(client, found)).orElseGet(() -> created("lock", client.lock(name)))
                : find(client)
                        .map(found -> mutex(client, found, part))
                        .orElseGet(
                                () -> created("lock table", client.locks(name)).get(part));
    }

    private String label() {
        return key == null ? name : name + "[" + key + "]";
    }

    /** Returns a future that completes with the reason as soon as the lock may be lost. */
    private CompletableFuture<String> watch(HoldfastClient client, LockHandle held) {
        CompletableFuture<String> lost = new CompletableFuture<>();
        client.addListener((now, before) -> {
            if (now != ConnectionState.CONNECTED) {
                lost.complete("the session is " + now);
            }
        });
        held.leaseLeft()
                .ifPresent(left -> CompletableFuture.delayedExecutor(left.toNanos(), TimeUnit.NANOSECONDS)
                        .execute(() -> lost.complete("its lease has ended")));
        checkLater(held, lost);
        return lost;
    }

    private void checkLater(LockHandle held, CompletableFuture<String> lost) {
        CompletableFuture.delayedExecutor(CHECK_MILLIS, TimeUnit.MILLISECONDS).execute(() -> check(held, lost));
    }

    private void check(LockHandle held, CompletableFuture<String> lost) {
        try {
            LockInfo now = held.lock().inspect();
            // A read lock reports its oldest reader. A forced release ends all readers, and later ones have greater
            // tokens.
            if (now.held() && now.token() <= held.token()) {
                checkLater(held, lost);
            } else {
                lost.complete("another client has released it");
            }
        } catch (RuntimeException e) {
            lost.complete(String.valueOf(e.getMessage()));
        }
    }
}
