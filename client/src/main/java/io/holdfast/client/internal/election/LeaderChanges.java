// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.election;

import io.holdfast.client.election.LeaderObserver;
import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.command.ObjectRef;
import io.holdfast.client.internal.concurrent.Owner;
import io.holdfast.client.internal.watch.ReceivedBatch;
import io.holdfast.client.internal.watch.StateFollower;
import io.holdfast.client.watch.Baseline;
import io.holdfast.protocol.v1.ElectionAnswer;
import io.holdfast.protocol.v1.WatchEvent;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Converts the changes of an election into leaders. A resignation and the next term are one change. */
final class LeaderChanges<V> implements StateFollower.Copy {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderChanges.class);

    final StateFollower follower;
    private final RemoteElection<V> election;
    private final LeaderObserver<V> observer;
    private final Executor threads;

    /** The last reported term, whose token is 0 if there is no leader; null before the first report. */
    private volatile @Nullable ElectionAnswer reported;

    LeaderChanges(RemoteElection<V> election, CommandExecutor executor, ObjectRef object, LeaderObserver<V> observer) {
        this.election = election;
        this.observer = observer;
        this.threads = executor.callbacks().ownThreads();
        this.follower = new StateFollower(executor, object, "observer", this);
    }

    @Override
    public long load() {
        Baseline<ElectionAnswer> read = election.baseline();
        ElectionAnswer now = read.state();
        ElectionAnswer before = reported;
        if (before == null) {
            report(now); // the caller of observe gets an exception
        } else if (now.getToken() != before.getToken() || !now.getValue().equals(before.getValue())) {
            try {
                report(now);
            } catch (Throwable e) {
                follower.lifecycle().end(e);
            }
        }
        return read.revision();
    }

    @Override
    public void apply(ReceivedBatch batch) {
        List<WatchEvent> events = batch.events();
        for (int i = 0; i < events.size(); i++) {
            WatchEvent event = events.get(i);
            ElectionAnswer before = Objects.requireNonNull(reported);
            if (event.hasGranted()) {
                report(ElectionAnswer.newBuilder()
                        .setToken(event.getGranted().getToken())
                        .setSession(event.getGranted().getSession())
                        .setValue(event.getGranted().getValue())
                        .build());
            } else if (event.hasProclaimed()) {
                report(before.toBuilder()
                        .setValue(event.getProclaimed().getValue())
                        .build());
            } else if (before.getToken() != 0 && i == events.size() - 1) {
                report(ElectionAnswer.getDefaultInstance());
            }
        }
    }

    /** Holds the monitor during the call, because the end of the client may be reported from another thread. */
    private synchronized void report(ElectionAnswer term) {
        if (!follower.lifecycle().hasEnded()) {
            reported = term;
            Owner.runApart(() -> observer.onLeader(election.leader(term)));
        }
    }

    @Override
    public void ended(Throwable cause) {
        threads.execute(() -> reportEnd(cause));
    }

    private synchronized void reportEnd(Throwable cause) {
        try {
            observer.onError(cause);
        } catch (Throwable e) {
            LOG.warn("observer failed at its end election={}", election, e);
        }
    }
}
