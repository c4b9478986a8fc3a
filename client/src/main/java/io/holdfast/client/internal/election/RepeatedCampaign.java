// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.election;

import io.holdfast.client.election.Candidacy;
import io.holdfast.client.election.LeadershipListener;
import io.holdfast.client.election.SharedElection;
import io.holdfast.client.errors.CallbackRejectedException;
import io.holdfast.client.errors.ClientClosedException;
import io.holdfast.client.errors.ClusterUnavailableException;
import io.holdfast.client.errors.ResourceExhaustedException;
import io.holdfast.client.errors.ServerFaultException;
import io.holdfast.client.errors.SessionLostException;
import io.holdfast.client.internal.command.CommandExecutor;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The candidacy of {@code nominate}: campaign, {@code onElected}, end of the term, {@code onLost}, resignation, pause,
 * and again. Each step starts the next one, so there is at most one campaign or term at a time.
 */
final class RepeatedCampaign<V> implements Candidacy {
    private static final Logger LOG = LoggerFactory.getLogger(RepeatedCampaign.class);

    /** Time before the next campaign, which limits the load if each campaign or term fails at once. */
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private final SharedElection<V> election;
    private final CommandExecutor executor;
    private final Supplier<CompletableFuture<RemoteLeadership<V>>> campaigns;
    private final LeadershipListener<V> listener;

    /** Lock that is held during each call of the listener. */
    private final ReentrantLock calls = new ReentrantLock();

    private volatile boolean closed;
    private volatile @Nullable Future<?> pending;

    /** The term between {@code onElected} and {@code onLost}. Only the holder of the lock writes it. */
    private volatile @Nullable RemoteLeadership<V> current;

    RepeatedCampaign(
            SharedElection<V> election,
            CommandExecutor executor,
            Supplier<CompletableFuture<RemoteLeadership<V>>> campaigns,
            LeadershipListener<V> listener) {
        this.election = election;
        this.executor = executor;
        this.campaigns = campaigns;
        this.listener = listener;
    }

    /** Sends a campaign, unless the candidacy is closed. */
    @SuppressWarnings("FutureReturnValueIgnored") // the task does not throw
    Candidacy start() {
        if (!closed) {
            CompletableFuture<RemoteLeadership<V>> campaign = campaigns.get();
            pending = campaign;
            if (closed) { // close may not have seen this campaign
                campaign.cancel(false);
            }
            // The future may be complete already, and this may be the session thread.
            campaign.whenComplete((term, error) -> dispatch(error == null ? () -> won(term) : () -> failed(error)));
        }
        return this;
    }

    private void startLater() {
        executor.client().keeper().later(this::start, PAUSE_NANOS);
    }

    private void dispatch(Runnable step) {
        executor.callbacks().callListener(() -> locked(step));
    }

    private void locked(Runnable step) {
        calls.lock();
        try {
            step.run();
        } finally {
            calls.unlock();
        }
    }

    private void won(RemoteLeadership<V> term) {
        current = term; // before the check, so that close either ends the term or is seen here
        if (closed || !term.isLeader()) {
            current = null;
            term.giveBack();
            startLater();
            return;
        }
        if (!call(() -> listener.onElected(term))) {
            term.end();
        }
        term.onEnd(() -> dispatch(this::lost));
    }

    private void lost() {
        RemoteLeadership<V> term = current;
        if (term != null) {
            current = null;
            term.end();
            boolean unused = call(() -> listener.onLost(term));
            term.giveBack();
            startLater();
        }
    }

    private void failed(Throwable error) {
        if (closed) {
            return;
        }
        if (error instanceof RuntimeException cause && !isTemporary(cause)) {
            closed = true;
            if (!(cause instanceof ClientClosedException)) {
                LOG.warn("candidacy ended election={}", election, cause);
                boolean unused = call(() -> listener.onFailure(cause));
            }
        } else {
            LOG.info("campaign failed, retrying election={} reason={}", election, error.toString());
            startLater();
        }
    }

    private static boolean isTemporary(RuntimeException e) {
        return e instanceof SessionLostException
                || e instanceof ClusterUnavailableException
                || e instanceof ResourceExhaustedException
                || e instanceof ServerFaultException
                || e instanceof CallbackRejectedException;
    }

    /** Calls the listener, and returns whether it has returned normally. */
    private boolean call(Runnable method) {
        try {
            method.run();
            return true;
        } catch (Throwable e) { // the term must still be resigned
            LOG.warn("leadership listener failed election={}", election, e);
            return false;
        }
    }

    @Override
    public boolean isLeader() {
        RemoteLeadership<V> term = current;
        return term != null && term.isLeader();
    }

    @Override
    public void close() {
        closed = true;
        Future<?> campaign = pending;
        if (campaign != null) {
            campaign.cancel(false);
        }
        RemoteLeadership<V> term = current;
        if (term != null) {
            term.end(); // so that a listener which works in onElected returns
        }
        if (!calls.isHeldByCurrentThread()) {
            locked(this::lost);
        }
    }

    @Override
    public String toString() {
        return "Candidacy[" + election + (closed ? ", closed]" : "]");
    }
}
