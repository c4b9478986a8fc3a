// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.heap.load;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.errors.ResourceExhaustedException;
import io.holdfast.protocol.Limits;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * Has a session use up a limit on what one session owns, and asks for more, which the cluster must refuse. Closes the
 * session while it owns all of that, and goes on with the next limit.
 */
final class OwningWork implements Runnable {
    /** The number of requests above the limit. */
    private static final int MORE = 100;

    private static final int PARTS = 10;
    private static final int THREADS = 128;

    private final Supplier<HoldfastClient> connect;
    private final Tally tally;
    private final List<Owned> limits;

    /**
     * Kind of thing that a session owns.
     *
     * @param limit the maximum for one session
     * @param request requests more than that, and returns how many the session owns
     */
    private record Owned(String operation, int limit, Request request) {}

    @FunctionalInterface
    private interface Request {
        long send(HoldfastClient client) throws Exception;
    }

    private OwningWork(Supplier<HoldfastClient> connect, Tally tally, Owned... limits) {
        this.connect = connect;
        this.tally = tally;
        this.limits = List.of(limits);
    }

    static OwningWork ofWaitsAndHandles(Supplier<HoldfastClient> connect, String name, Tally tally) {
        return new OwningWork(
                connect,
                tally,
                new Owned("own.waits", Limits.WAITS_PER_SESSION, client -> await(client, "owning/" + name)),
                new Owned("own.handles", Limits.HANDLES_PER_SESSION, OwningWork::create));
    }

    static OwningWork ofLocks(Supplier<HoldfastClient> connect, String name, Tally tally) {
        return new OwningWork(
                connect,
                tally,
                new Owned("own.locks", Limits.HOLDINGS_PER_SESSION, client -> acquire(client, "owning/" + name)));
    }

    @Override
    public void run() {
        while (true) {
            limits.forEach(this::exceed);
        }
    }

    private void exceed(Owned owned) {
        try (HoldfastClient client = connect.get()) {
            long count = owned.request().send(client);
            tally.done(owned.operation(), count);
            if (count > owned.limit()) {
                LoadProgram.print("fault " + owned.operation() + ": one session has " + count + ", the limit is "
                        + owned.limit());
            }
        } catch (Exception e) {
            tally.refused(owned.operation(), e);
        }
    }

    /**
     * Begins more waits than a session may have, a part of them at a time, since a client queues no more calls at once.
     */
    private static long await(HoldfastClient client, String name) throws InterruptedException {
        long waiting = 0;
        for (int part = 0; part < PARTS; part++) {
            String event = name + "/event/" + part;
            List<CompletableFuture<?>> waits =
                    Waits.EVENT.begin(client, event, (Limits.WAITS_PER_SESSION + MORE) / PARTS);
            waiting += settled(client, event, waits);
        }
        return waiting;
    }

    /** Waits until each call waits for the event or is refused, and returns how many wait. */
    private static long settled(HoldfastClient client, String event, List<CompletableFuture<?>> waits)
            throws InterruptedException {
        while (true) {
            long refused = waits.stream().filter(CompletableFuture::isDone).count();
            long waiting = Waits.EVENT.waiting(client, event);
            if (waiting + refused >= waits.size()) {
                return waiting;
            }
            TimeUnit.MILLISECONDS.sleep(100);
        }
    }

    private static long acquire(HoldfastClient client, String name) throws Exception {
        return inParallel(
                Limits.HOLDINGS_PER_SESSION + MORE,
                number -> () -> client.lock(name + "/lock/" + number).acquire());
    }

    private static long create(HoldfastClient client) throws Exception {
        return inParallel(Limits.HANDLES_PER_SESSION + MORE, number -> client::newEvent);
    }

    /** Makes so many calls, and returns how many were not refused. */
    private static long inParallel(int count, IntFunction<Callable<?>> call) throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(THREADS);
        try {
            List<Future<?>> calls = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                calls.add(threads.submit(call.apply(i)));
            }
            long done = 0;
            for (Future<?> each : calls) {
                done += isDone(each) ? 1 : 0;
            }
            return done;
        } finally {
            threads.shutdownNow();
        }
    }

    private static boolean isDone(Future<?> call) throws Exception {
        try {
            call.get();
            return true;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof ResourceExhaustedException) {
                return false;
            }
            throw e.getCause() instanceof Exception cause ? cause : e;
        }
    }
}
