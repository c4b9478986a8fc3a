// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.transport;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Resolves host names on separate threads, because the name resolution of Java blocks. This can take ten seconds or
 * longer if no name server answers. IP addresses need neither a name server nor a thread.
 *
 * <p>All callers share the resolution of the same name. So there are at most two threads for a name, even if attempts
 * time out. The JVM caches the results. After a failure, {@link FreshAddresses} bypasses that cache.
 *
 * <p>This class is thread-safe.
 */
final class HostNames implements AutoCloseable {
    private static final long IDLE_SECONDS = 1;

    /** Resolves a host name. May block. */
    interface Resolver {
        InetAddress[] addresses(String host) throws UnknownHostException;
    }

    private final Resolver resolver;
    private final ThreadPoolExecutor threads;
    private final Map<String, CompletableFuture<InetAddress[]>> underWay = new ConcurrentHashMap<>();
    private final Map<NodeAddress, Failed> failures = new ConcurrentHashMap<>();
    private final Map<String, FreshAddresses> fresh = new ConcurrentHashMap<>();
    private final LongSupplier nanoTime;

    /**
     * The address of a host that has failed last.
     *
     * @param keepsVersion whether the next address must have the same IP version
     */
    private record Failed(InetAddress address, boolean keepsVersion) {}

    HostNames(String threadName, Resolver resolver, LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.resolver = resolver;
        this.threads = new ThreadPoolExecutor(
                0, Integer.MAX_VALUE, IDLE_SECONDS, TimeUnit.SECONDS, new SynchronousQueue<>(), task -> {
                    Thread thread = new Thread(task, threadName);
                    thread.setDaemon(true);
                    thread.setContextClassLoader(
                            null); // the thread runs no code of the application, and must not keep its classes alive
                    return thread;
                });
    }

    /**
     * Returns an address of the host, without blocking. If the host has several addresses, returns the first one, or
     * the one after the address that has {@link #failed} last.
     *
     * @return a future that fails with {@link UnknownHostException} if the host has no address
     */
    CompletableFuture<InetAddress> lookUp(NodeAddress node) {
        if (node.isLiteral()) {
            return literal(node.host());
        }
        InetAddress[] known = freshOf(node).get();
        if (known != null) {
            return CompletableFuture.completedFuture(choose(node, known));
        }
        return shared(node.host()).thenApply(all -> choose(node, all)).whenComplete((address, failure) -> {
            if (failure != null) {
                freshOf(node).refresh(this::shared);
            }
        });
    }

    /**
     * Records that a connection to this address of the host has failed, so that the next call returns another one if
     * possible.
     */
    void failed(NodeAddress node, InetAddress address) {
        avoid(node, new Failed(address, false));
    }

    /**
     * Records that the connection to this address did not lead to the leader. The next call returns another address of
     * the same IP version, because one of the other version probably belongs to the same machine.
     */
    void passOver(NodeAddress node, InetAddress address) {
        avoid(node, new Failed(address, true));
    }

    private void avoid(NodeAddress node, Failed failed) {
        if (!node.isLiteral()) {
            failures.put(node, failed);
            freshOf(node).refresh(this::shared);
        }
    }

    private FreshAddresses freshOf(NodeAddress node) {
        return fresh.computeIfAbsent(node.host(), host -> new FreshAddresses(host, nanoTime));
    }

    private InetAddress choose(NodeAddress node, InetAddress[] all) {
        Failed failed = failures.get(node);
        if (failed == null) {
            return all[0];
        }
        int last = Arrays.asList(all).indexOf(failed.address());
        for (int i = 1; i <= all.length; i++) {
            InetAddress next = all[(last + i) % all.length];
            if (!failed.keepsVersion() || next instanceof Inet4Address == failed.address() instanceof Inet4Address) {
                return next;
            }
        }
        return all[0];
    }

    private static CompletableFuture<InetAddress> literal(String address) {
        try {
            return CompletableFuture.completedFuture(
                    InetAddress.getByName(address)); // a literal address, which needs no name server
        } catch (UnknownHostException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private CompletableFuture<InetAddress[]> shared(String host) {
        CompletableFuture<InetAddress[]> mine = new CompletableFuture<>();
        CompletableFuture<InetAddress[]> others = underWay.putIfAbsent(host, mine);
        if (others != null) {
            return others;
        }
        try {
            threads.execute(() -> run(host, mine));
        } catch (RejectedExecutionException e) {
            complete(host, mine, null, e);
        }
        return mine;
    }

    private void run(String host, CompletableFuture<InetAddress[]> result) {
        try {
            complete(host, result, resolver.addresses(host), null);
        } catch (Throwable e) { // complete the future in any case, because callers wait for it
            complete(host, result, null, e);
        }
    }

    private void complete(
            String host,
            CompletableFuture<InetAddress[]> result,
            InetAddress @Nullable [] found,
            @Nullable Throwable failure) {
        underWay.remove(host, result);
        if (failure != null) {
            result.completeExceptionally(failure);
        } else {
            result.complete(found);
        }
    }

    /** Starts no further resolutions. A resolution in progress ends when the operating system returns. */
    @Override
    public void close() {
        threads.shutdownNow();
    }
}
