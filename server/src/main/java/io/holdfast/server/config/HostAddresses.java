// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.config;

import com.google.common.net.InetAddresses;
import com.google.common.util.concurrent.Uninterruptibles;
import io.holdfast.server.threads.NodeThreads;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.Security;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Follows the addresses of host names ({@code docs/design/replication.md}). A look-up of Java blocks and cannot be
 * interrupted, so each name in use has a thread that repeats its look-up. Callers get the last addresses that were
 * found, also while the name service fails. IP addresses need no thread. Safe for any thread.
 */
public final class HostAddresses {
    /** Addresses by the name service of this machine. */
    public static final HostAddresses SYSTEM = new HostAddresses(InetAddress::getAllByName, Duration.ofMillis(500));

    /** Number of look-ups without a caller or a listener after which the thread of a name ends. */
    private static final int UNUSED_LOOK_UPS = 20;

    private static final long SLOW_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final String SLOW = "the name service does not answer";

    private final Resolver resolver;
    private final Duration pause;

    /** Names in use, and all names that had an address. Only operators choose names. Guarded by this. */
    private final Map<String, Name> names = new HashMap<>();

    /** Name service. */
    public interface Resolver {
        /** Returns at least one address of a host. May block. */
        InetAddress[] addresses(String host) throws UnknownHostException;
    }

    /** Receiver of the result of each successful look-up. */
    public interface Listener {
        /** Receives the addresses. It must not block. */
        void found(List<InetAddress> addresses);
    }

    private static final class Name {
        final Set<Listener> listeners = new HashSet<>();
        CompletableFuture<List<InetAddress>> latest = new CompletableFuture<>();
        List<InetAddress> known = List.of();
        Optional<String> failure = Optional.empty();
        boolean hasThread;
        long progressAt;
        int unused;
    }

    /** @param pause time between two look-ups of a name */
    public HostAddresses(Resolver resolver, Duration pause) {
        this.resolver = resolver;
        this.pause = pause;
    }

    /**
     * Makes the JVM cache addresses and failed look-ups for 1 s, instead of 30 s and 10 s, unless its options have
     * other times. The JVM reads these settings once, so this method must run before the first look-up.
     */
    public static void shortenCacheOfJvm() {
        if (System.getProperty("sun.net.inetaddr.ttl") == null) {
            System.setProperty("sun.net.inetaddr.ttl", "1");
        }
        // The file java.security of the JDK sets this property, which takes precedence over the option.
        Security.setProperty(
                "networkaddress.cache.negative.ttl", System.getProperty("sun.net.inetaddr.negative.ttl", "1"));
    }

    /** Returns whether the JVM caches addresses for 10 s or more, as it does by default. */
    public static boolean isCacheOfJvmLong() {
        String seconds = Security.getProperty("networkaddress.cache.ttl");
        return !(seconds != null ? seconds : System.getProperty("sun.net.inetaddr.ttl", "")).matches("\\d");
    }

    /** Returns whether the host is an IP address. */
    public static boolean isLiteral(String host) {
        return host.contains(":") || InetAddresses.isInetAddress(host);
    }

    /**
     * Returns the last addresses that were found. The future is incomplete only during the first look-up, and fails if
     * no look-up has succeeded. Never blocks.
     */
    public CompletableFuture<List<InetAddress>> of(String host) {
        if (!isLiteral(host)) {
            synchronized (this) {
                return use(host).latest;
            }
        }
        try {
            return CompletableFuture.completedFuture(List.of(InetAddress.getByName(host)));
        } catch (UnknownHostException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** Returns the last addresses that were found; empty if there are none. Never blocks. */
    public List<InetAddress> known(String host) {
        CompletableFuture<List<InetAddress>> latest = of(host);
        return latest.isDone() && !latest.isCompletedExceptionally() ? latest.join() : List.of();
    }

    /**
     * Returns the last addresses that were found, at least one. Waits only for the first look-up.
     *
     * @throws UnknownHostException if no look-up has succeeded in that time
     */
    public List<InetAddress> await(String host, long millis) throws UnknownHostException {
        try {
            return Uninterruptibles.getUninterruptibly(of(host), millis, TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw new UnknownHostException(
                    e.getCause() == null ? host : e.getCause().getMessage());
        } catch (TimeoutException e) {
            throw new UnknownHostException(host + ": " + SLOW);
        }
    }

    /** Returns why the last look-up has failed, or that the current one takes long. Never blocks. */
    public synchronized Optional<String> problem(String host) {
        if (isLiteral(host)) {
            return Optional.empty();
        }
        Name name = use(host);
        boolean isSlow = System.nanoTime() - name.progressAt > pause.toNanos() + SLOW_NANOS;
        return name.failure.or(() -> isSlow ? Optional.of(SLOW) : Optional.empty());
    }

    /** Adds a listener of a name, unless the name has it already. Does nothing for an IP address. */
    public synchronized void watch(String host, Listener listener) {
        if (!isLiteral(host)) {
            use(host).listeners.add(listener);
        }
    }

    /** Removes a listener from all names. */
    public synchronized void unwatch(Listener listener) {
        names.values().forEach(name -> name.listeners.remove(listener));
    }

    /** Ends the thread of each name without a listener after its next pause, unless the name is used again. */
    public synchronized void release() {
        names.values().forEach(name -> name.unused = UNUSED_LOOK_UPS);
    }

    private Name use(String host) {
        Name name = names.computeIfAbsent(host, absent -> new Name());
        name.unused = 0;
        if (!name.hasThread) {
            NodeThreads.create(NodeThreads.SHARED, "names-" + host, () -> follow(host, name))
                    .start();
            name.hasThread = true;
            name.progressAt = System.nanoTime();
        }
        return name;
    }

    private void follow(String host, Name name) {
        try {
            do {
                try {
                    found(name, List.of(resolver.addresses(host)));
                } catch (IOException | RuntimeException e) {
                    failed(name, e);
                }
                Uninterruptibles.sleepUninterruptibly(pause);
            } while (isInUse(host, name));
        } catch (Error e) { // an application may survive a full heap, and start another node
            synchronized (this) {
                name.hasThread = false;
            }
            throw e;
        }
    }

    private void found(Name name, List<InetAddress> addresses) {
        CompletableFuture<List<InetAddress>> awaited;
        List<Listener> listeners;
        synchronized (this) {
            awaited = name.latest;
            listeners = List.copyOf(name.listeners);
            name.latest = CompletableFuture.completedFuture(addresses);
            name.known = addresses;
            name.failure = Optional.empty();
        }
        awaited.complete(addresses);
        listeners.forEach(listener -> listener.found(addresses));
    }

    private void failed(Name name, Exception cause) {
        CompletableFuture<List<InetAddress>> awaited;
        synchronized (this) {
            awaited = name.latest;
            name.failure = Optional.of(String.valueOf(cause.getMessage()));
            if (name.known.isEmpty()) {
                name.latest = CompletableFuture.failedFuture(cause);
            }
        }
        awaited.completeExceptionally(cause);
    }

    private synchronized boolean isInUse(String host, Name name) {
        name.progressAt = System.nanoTime();
        name.hasThread = !name.listeners.isEmpty() || ++name.unused <= UNUSED_LOOK_UPS;
        if (!name.hasThread && name.known.isEmpty()) {
            names.remove(host);
        }
        return name.hasThread;
    }
}
