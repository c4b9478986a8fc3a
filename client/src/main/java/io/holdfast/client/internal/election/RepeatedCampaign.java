// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.election;

import io.holdfast.client.election.Candidacy;
import io.holdfast.client.election.LeadershipListener;
import io.holdfast.client.election.SharedElection;
import io.holdfast.client.errors.ClientClosedException;
import io.holdfast.client.errors.PermissionDeniedException;
import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.lifecycle.Healing;
import io.holdfast.client.internal.session.SessionState;
import io.holdfast.client.lifecycle.Lifecycle;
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

    /** Time before the next campaign, which limits the load if each term fails at once. */
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    /** Time without a refusal after which a campaign counts as accepted. A standby gets no outcome. */
    private static final long ACCEPTED_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final SharedElection<V> election;
    private final CommandExecutor executor;
    private final Supplier<CompletableFuture<RemoteLeadership<V>>> campaigns;
    private final LeadershipListener<V> listener;

    /** Lock that is held during each call of the listener. */
    private final ReentrantLock calls = new ReentrantLock();

    private final Healing healing;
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
        this.healing = new Healing(executor.client(), "candidacy in " + election, this::ended);
    }

    /** Sends the first campaign. */
    Candidacy start() {
        campaign();
        healing.begin();
        return this;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the task does not throw
    private void campaign() {
        boolean isFirst = pending == null;
        CompletableFuture<RemoteLeadership<V>> campaign = campaigns.get();
        pending = campaign;
        if (healing.hasEnded()) { // close may not have seen this campaign
            campaign.cancel(false);
        }
        confirmLater(campaign);
        campaign.whenComplete((term, error) -> {
            if (error == null) {
                healing.working();
                dispatch(() -> won(term));
            } else if (isFirst && error instanceof PermissionDeniedException denied && !denied.hasWaited()) {
                healing.end(error); // nominate does not wait for the cluster, so it could not throw this
            } else {
                healing.failed(error, this::campaign);
            }
        });
    }

    private void confirmLater(Future<?> campaign) {
        executor.client().keeper().later(() -> confirm(campaign), ACCEPTED_NANOS);
    }

    private void confirm(Future<?> campaign) {
        if (campaign.isDone()) {
            return;
        }
        if (executor.client().keeper().state() == SessionState.CONNECTED) {
            healing.working();
        } else {
            confirmLater(campaign);
        }
    }

    private void startLater() {
        healing.schedule(this::campaign, PAUSE_NANOS);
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
        if (healing.hasEnded() || !term.isLeader()) {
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
            boolean _ = call(() -> listener.onLost(term));
            term.giveBack();
            startLater();
        }
    }

    private void ended(Throwable error) {
        if (!(error instanceof ClientClosedException)) {
            LOG.warn("candidacy ended election={}", election, error);
            RuntimeException cause = error instanceof RuntimeException known ? known : new IllegalStateException(error);
            dispatch(() -> call(() -> listener.onFailure(cause)));
        }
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
    public Lifecycle lifecycle() {
        return healing;
    }

    @Override
    public void close() {
        healing.close();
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
        return "Candidacy[" + election + (healing.hasEnded() ? ", closed]" : "]");
    }
}
