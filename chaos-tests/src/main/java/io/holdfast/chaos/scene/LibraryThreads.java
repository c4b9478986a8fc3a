// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.scene;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.election.Candidacy;
import io.holdfast.client.election.Leadership;
import io.holdfast.client.election.LeadershipListener;
import io.holdfast.client.election.SharedElection;
import io.holdfast.client.errors.WouldWaitException;
import io.holdfast.client.lock.SharedLockTable;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/** Actions that depend on the threads with which a client runs the code of its program. */
final class LibraryThreads {
    /** Number of callbacks that fill a pool with one thread for each processor, up to a bound. */
    private static final int BLOCKERS =
            Math.min(8, Math.max(2, Runtime.getRuntime().availableProcessors()));

    private static final int RACERS = 4;

    private LibraryThreads() {}

    /** Lets one thread after the other acquire the same key, and returns how many have succeeded. */
    static String race(HoldfastClient client) throws InterruptedException, ExecutionException {
        SharedLockTable table = client.newLocks();
        try {
            int owners = 0;
            for (int i = 0; i < RACERS; i++) {
                FutureTask<Future<?>> racer = new FutureTask<>(() -> client.transactAsync(attempt -> {
                    attempt.then(table.get("key").step().acquire());
                    return true;
                }));
                new Thread(racer, "racer").start();
                owners += acquires(racer.get()) ? 1 : 0;
            }
            return "owners=" + owners;
        } finally {
            client.drop(table);
        }
    }

    private static boolean acquires(Future<?> transaction) throws InterruptedException, ExecutionException {
        try {
            transaction.get();
            return true;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof WouldWaitException) {
                return false;
            }
            throw e;
        }
    }

    /**
     * Makes an asynchronous call while leaders work in {@code onElected}, and ends the term of a further leader.
     * Returns the first two callbacks of that leader. A suspension only adds later terms.
     *
     * @param throwing whether an exception of {@code onElected} ends the term, instead of a deposition
     */
    static String besideLeaders(HoldfastClient client, Call call, boolean throwing, Patience patience)
            throws Exception {
        List<SharedElection<String>> elections = new ArrayList<>();
        List<Candidacy> candidacies = new ArrayList<>();
        AtomicBoolean isOver = new AtomicBoolean();
        try {
            Listener victim = new Listener(term -> {
                if (throwing) {
                    throw new PlannedException();
                }
            });
            for (int i = 0; i <= BLOCKERS; i++) {
                Listener listener = i == 0 ? victim : new Listener(term -> work(term, isOver));
                elections.add(client.newElection());
                candidacies.add(elections.get(i).nominate("candidate", listener));
                patience.until("onElected", () -> !listener.calls().isEmpty());
            }
            if (!throwing) {
                elections.get(0).depose();
            }
            Future<?> sent = call.async().get();
            patience.until(
                    "onLost beside leaders that block", () -> victim.calls().size() >= 2);
            patience.until("a future beside leaders that block", sent::isDone);
            sent.get();
            return victim.calls().get(0) + " " + victim.calls().get(1);
        } finally {
            isOver.set(true);
            candidacies.forEach(Candidacy::close);
            elections.forEach(client::drop);
        }
    }

    /** Blocks in a way that a fork-join pool cannot detect. */
    private static void work(Leadership<String> term, AtomicBoolean isOver) {
        while (term.isLeader() && !isOver.get()) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
        }
    }

    private record Listener(Consumer<Leadership<String>> work, List<String> calls)
            implements LeadershipListener<String> {
        Listener(Consumer<Leadership<String>> work) {
            this(work, new CopyOnWriteArrayList<>());
        }

        @Override
        public void onElected(Leadership<String> term) {
            calls.add("onElected");
            work.accept(term);
        }

        @Override
        public void onLost(Leadership<String> term) {
            calls.add("onLost");
            throw new PlannedException();
        }
    }
}
