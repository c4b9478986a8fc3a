// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.dict;

import io.holdfast.client.dict.Registration;
import io.holdfast.client.errors.ClientClosedException;
import io.holdfast.client.errors.HoldfastException;
import io.holdfast.client.errors.ObjectDeletedException;
import io.holdfast.client.errors.PermissionDeniedException;
import io.holdfast.client.errors.SessionLostException;
import io.holdfast.client.internal.codec.WireValues;
import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.command.TypedCommand;
import io.holdfast.client.internal.command.TypedQuery;
import io.holdfast.client.internal.lifecycle.Healing;
import io.holdfast.client.internal.session.Session;
import io.holdfast.client.internal.session.SessionKeeper;
import io.holdfast.client.internal.session.SessionState;
import io.holdfast.client.lifecycle.Lifecycle;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.DictFound;
import io.holdfast.protocol.v1.DictReply;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.protocol.v1.Value;
import java.security.SecureRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An entry that the client keeps in a dict. Its binding has a tag of its own, so the cluster decides whether the entry
 * is still that of this registration.
 *
 * <p>The client polls the entry, with one request at a time. A watch would need a name, the right to read and a feed.
 */
final class RemoteRegistration implements Registration {
    private static final Logger LOG = LoggerFactory.getLogger(RemoteRegistration.class);
    private static final long READ_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long WRITE_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long REST_PAUSE_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** Limits the checks of a client to 100 a second. */
    private static final long NANOS_PER_REGISTRATION = TimeUnit.MILLISECONDS.toNanos(10);

    /** Between two sessions only the tag identifies an entry, so it must differ from those of other clients. */
    private static final SecureRandom TAGS = new SecureRandom();

    private final Registrations all;
    private final CommandExecutor executor;
    private final SessionKeeper keeper;
    private final DictRequests requests;
    private final Registrations.Place place;
    private final Value value;
    private final long tag = TAGS.nextLong(1, Long.MAX_VALUE);
    private final boolean isGuarded;
    private final Healing healing;

    /** Session of the last write that the cluster has executed, with or without an effect. */
    private volatile @Nullable Session triedIn;

    private volatile @Nullable Write last;
    private volatile boolean isPresent;

    /** False while the user may only write. A write then serves as the check. */
    private volatile boolean mayRead = true;

    /** A write that took effect, and the {@link System#nanoTime} before it was sent. */
    private record Write(Session session, long revision, long sentAt) {}

    RemoteRegistration(
            Registrations all,
            CommandExecutor executor,
            DictRequests requests,
            Registrations.Place place,
            Value value) {
        this.all = all;
        this.executor = executor;
        this.keeper = executor.client().keeper();
        this.requests = requests.boundToSession(tag);
        this.place = place;
        this.value = value;
        this.isGuarded = executor.withGuards(Command.newBuilder()).getGuardsCount() > 0;
        this.healing = new Healing(executor.client(), "registration in " + requests.object(), this::ended);
    }

    /** Writes the entry for the first time. */
    Registration begin() {
        return executor.execute(firstWrite());
    }

    CompletableFuture<Registration> beginAsync() {
        CompletableFuture<Registration> future = executor.executeAsync(firstWrite());
        CompletableFuture<?> _ = future.exceptionally(failure -> {
            abandon(); // no caller has the registration, but the write may take effect
            return this;
        });
        return future;
    }

    private TypedCommand<Registration> firstWrite() {
        long sentAt = System.nanoTime();
        return new TypedCommand<>(
                requests.put(place.key(), value, DictReply::getDone).command(),
                reply -> this,
                (completion, session) -> {
                    if (completion.isGrant()) {
                        RemoteRegistration replaced = all.add(place, this);
                        if (replaced != null) {
                            replaced.forget();
                        }
                        written(new Write(session, completion.reply().getRevision(), sentAt));
                        healing.begin();
                    }
                });
    }

    private void written(Write write) {
        triedIn = write.session();
        last = write;
        if (!isGuarded) { // a guard may become stale with the session
            keeper.keptTags().add(tag);
        }
        present();
        if (healing.hasEnded()) { // the removal may have overtaken a guarded write
            keeper.later(this::abandon, 0);
        }
    }

    private void present() {
        isPresent = true;
        healing.working();
        checkLater();
    }

    private void absent(String why) {
        isPresent = false;
        healing.waiting(
                new IllegalStateException("The registration in " + requests.object() + " has no entry: " + why));
        checkLater();
    }

    private void taken() {
        absent("another write has its key. The entry returns when the key is free.");
    }

    private void checkLater() {
        long pause = Math.max(mayRead ? READ_PAUSE_NANOS : WRITE_PAUSE_NANOS, all.size() * NANOS_PER_REGISTRATION);
        if (isPresent && keeper.restsWithEntries()) {
            pause = Math.max(pause, REST_PAUSE_NANOS);
        }
        healing.schedule(this::check, triedIn == keeper.session() ? pause : 0);
    }

    /** Only a read waits for a session to open, because a write could take effect long after {@link #close}. */
    private void check() {
        Session session = keeper.session();
        long deferred = keeper.deferredNanos();
        if (deferred > 0 && isPresent && session == triedIn) {
            healing.schedule(this::check, deferred);
        } else if (session.id() != 0 && (session != triedIn || !mayRead)) {
            write(session);
        } else {
            read(session);
        }
    }

    private void read(Session session) {
        TypedQuery<DictFound> query = new TypedQuery<>(
                requests.get(place.key(), found -> true).query(),
                answer -> answer.getDict().getFound());
        CompletableFuture<?> _ = executor.onOwnThreads()
                .boundTo(session)
                .queryAsync(query)
                .whenComplete((found, error) -> {
                    if (error == null) {
                        found(found, session);
                    } else if (error instanceof PermissionDeniedException) {
                        mayRead = false;
                        write(session);
                    } else {
                        healing.failed(error, this::check);
                    }
                });
    }

    private void found(DictFound entry, Session session) {
        Write own = lastIn(session);
        if (session != triedIn || !entry.hasValue()) {
            isPresent = false;
            write(session);
        } else if (own != null && entry.getRevision() <= own.revision()) {
            present();
        } else {
            taken();
        }
    }

    private @Nullable Write lastIn(Session session) {
        Write write = last;
        return write != null && write.session() == session ? write : null;
    }

    /** Writes the entry unless another write has the key. The monitor orders this before the removal. */
    private synchronized void write(Session session) {
        long now = System.nanoTime();
        Write own = lastIn(session);
        if (own != null && requests.ttlNanos() != 0 && now - own.sentAt() >= requests.ttlNanos()) {
            absent("its time to live has passed. The entry returns in the next session.");
        } else if (!healing.hasEnded()) {
            Command.Builder put =
                    requests.putIfAbsent(place.key(), value, DictReply::getDone).command();
            try {
                CompletableFuture<?> _ = executor.onOwnThreads()
                        .boundTo(session)
                        .executeAsync(new TypedCommand<>(put, reply -> reply))
                        .whenComplete((reply, error) -> {
                            if (error == null) {
                                answered(reply, session, now);
                            } else {
                                mayRead = true; // the rights may have changed
                                healing.failed(error, this::check);
                            }
                        });
            } catch (RuntimeException e) { // the lock of a guard is not held any more
                healing.end(e);
            }
        }
    }

    private void answered(Reply reply, Session session, long sentAt) {
        triedIn = session;
        if (reply.getDict().getDone()) {
            written(new Write(session, reply.getRevision(), sentAt));
        } else if (isPresent
                && lastIn(session) != null
                && WireValues.equal(reply.getDict().getPrevious(), value)) {
            present();
        } else {
            taken();
        }
    }

    private void ended(Throwable cause) {
        if (!(cause instanceof ClientClosedException)) {
            LOG.warn("registration ended dict={} reason={}", requests.object(), cause.getMessage());
            abandon();
        }
    }

    @Override
    public boolean isRegistered() {
        Write write = last;
        return isPresent
                && !healing.hasEnded()
                && !keeper.isClosing()
                && write != null
                && write.session().state() != SessionState.LOST;
    }

    @Override
    public Lifecycle lifecycle() {
        return healing;
    }

    @Override
    public void close() {
        CommandExecutor remover = stop();
        try {
            if (remover != null) {
                remover.execute(requests.removeIfBound(place.key()));
            }
        } catch (HoldfastException e) {
            if (!meansGone(e)) {
                throw e;
            }
        }
    }

    @Override
    public CompletableFuture<@Nullable Void> closeAsync() {
        CommandExecutor remover = stop();
        if (remover == null) {
            return CompletableFuture.completedFuture(null);
        }
        return remover.executeAsync(requests.removeIfBound(place.key())).exceptionally(failure -> {
            if (meansGone(failure)) {
                return null;
            }
            throw new CompletionException(failure);
        });
    }

    /** Closes the registration without a result. */
    private void abandon() {
        CommandExecutor remover = stop();
        if (remover != null) {
            remover.executeInBackground(() -> requests.removeIfBound(place.key()));
        }
    }

    /** Ends the writes, and returns the executor for the removal; null if there is no session to wait for. */
    private synchronized @Nullable CommandExecutor stop() {
        boolean wasKept = keeper.keptTags().contains(tag);
        forget();
        Session session = keeper.session();
        CommandExecutor remover = executor.unguarded().boundTo(session);
        if (session.state() != SessionState.LOST) {
            return remover;
        }
        if (wasKept) { // the Hello with the tag may have been sent
            remover.executeInBackground(() -> requests.removeIfBound(place.key()));
        }
        return null;
    }

    private void forget() {
        healing.close();
        all.remove(place, this);
        keeper.keptTags().remove(tag);
    }

    /** Returns whether a removal has failed because the entry is gone, or goes with its session. */
    private static boolean meansGone(Throwable failure) {
        return failure instanceof SessionLostException
                || failure instanceof ClientClosedException
                || failure instanceof ObjectDeletedException
                || failure instanceof PermissionDeniedException; // a session with a bound entry needs no right
    }

    @Override
    public String toString() {
        return "Registration[in " + requests.object() + (isRegistered() ? ", registered]" : ", not registered]");
    }
}
