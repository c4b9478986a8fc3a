// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.watch;

import io.holdfast.client.errors.CompactedException;
import io.holdfast.client.errors.NoSuchObjectException;
import io.holdfast.client.errors.ObjectDeletedException;
import io.holdfast.client.errors.SessionLostException;
import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.command.TypedCommand;
import io.holdfast.client.internal.command.TypedQuery;
import io.holdfast.client.internal.object.Inspections;
import io.holdfast.client.watch.Baseline;
import io.holdfast.client.watch.WatchPosition;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.protocol.v1.Subscribed;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Sends the requests that precede a watch: it subscribes to the feed, checks the start, and reads baselines. */
public final class Subscriptions {
    private final CommandExecutor executor;

    /** The revision after which a watch begins, and the state of its feed. */
    record Start(long after, Subscribed subscribed) {}

    Subscriptions(CommandExecutor executor) {
        this.executor = executor;
    }

    /** Returns a query that also returns the revision of its answer. */
    public static <T> TypedQuery<Baseline<T>> withRevision(TypedQuery<T> query) {
        return new TypedQuery<>(
                query.query(), answer -> new Baseline<>(query.reader().apply(answer), answer.getRevision()));
    }

    /**
     * Subscribes and then reads, so that the cluster has all changes after the read.
     *
     * @param read is called again if the session is lost, so it must not be bound to a session
     */
    public <T> Baseline<T> baseline(WatchSpec spec, Supplier<Baseline<T>> read) {
        return inAnySession(() -> {
            var _ = executor.execute(subscribe(spec));
            return read.get();
        });
    }

    Start begin(WatchSpec spec) {
        return inAnySession(() -> {
            Reply reply = executor.execute(subscribe(spec));
            return startOf(spec, reply, spec.object() == 0 ? 0 : namedObject(spec));
        });
    }

    /** Sends the requests at once, so that the watch includes the later writes of this thread. */
    CompletableFuture<Start> beginAsync(WatchSpec spec) {
        CompletableFuture<Reply> reply = executor.executeAsync(subscribe(spec));
        CompletableFuture<Long> named = spec.object() == 0
                ? CompletableFuture.completedFuture(0L)
                : executor.queryAsync(objectOf(spec)).exceptionally(Subscriptions::noObject);
        return reply.thenCompose(subscribed -> named.thenApply(object -> startOf(spec, subscribed, object)));
    }

    private static TypedCommand<Reply> subscribe(WatchSpec spec) {
        return new TypedCommand<>(Feeds.subscribe(spec.feed()), reply -> reply);
    }

    private static TypedQuery<Long> objectOf(WatchSpec spec) {
        return new TypedQuery<>(
                Inspections.byName(spec.feed().getName()).query(),
                answer -> answer.getInspection().getObject());
    }

    private long namedObject(WatchSpec spec) {
        try {
            return executor.query(objectOf(spec));
        } catch (NoSuchObjectException e) {
            return 0;
        }
    }

    private static long noObject(@Nullable Throwable error) {
        if (error instanceof NoSuchObjectException) {
            return 0;
        }
        throw new CompletionException(error);
    }

    /** @param named the object that has the name after the subscription; without it, the watch would never end */
    private Start startOf(WatchSpec spec, Reply reply, long named) {
        long after = spec.after().orElse(reply.getRevision());
        if (named != spec.object()) {
            throw new ObjectDeletedException(
                    "The name " + spec + " of the object was deleted. Open the name again to watch its new object.");
        }
        if (executor.client().keeper().cluster().isOther(spec.cluster())) {
            throw new CompactedException("The position " + new WatchPosition(spec.cluster(), after)
                    + " is not of the cluster " + executor.client().clusterId()
                    + ". Read the current state, and watch after its revision.");
        }
        if (after > reply.getRevision()) {
            throw new IllegalArgumentException("The revision " + after + " is above the cluster's current revision "
                    + reply.getRevision() + ". Use a revision of this cluster.");
        }
        if (after < reply.getSubscribed().getOldest()) {
            throw new CompactedException("The cluster has the changes of " + spec + " only after the revision "
                    + reply.getSubscribed().getOldest() + ", not after " + after
                    + ". Read the current state, and watch after its revision.");
        }
        return new Start(after, reply.getSubscribed());
    }

    private static <T> T inAnySession(Supplier<T> requests) {
        while (true) {
            try {
                return requests.get();
            } catch (SessionLostException e) {
                // The requests can be repeated, and fail by themselves if there is no new session.
            }
        }
    }
}
