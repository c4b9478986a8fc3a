// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.dict;

import io.holdfast.client.dict.Registration;
import io.holdfast.client.errors.ClientClosedException;
import io.holdfast.client.errors.HoldfastException;
import io.holdfast.client.errors.ObjectDeletedException;
import io.holdfast.client.errors.PermissionDeniedException;
import io.holdfast.client.errors.SessionLostException;
import io.holdfast.client.errors.StaleTokenException;
import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.command.TypedCommand;
import io.holdfast.client.internal.session.Completion;
import io.holdfast.client.internal.session.Session;
import io.holdfast.client.internal.session.SessionKeeper;
import io.holdfast.client.internal.session.SessionState;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.DictReply;
import io.holdfast.protocol.v1.Value;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An entry that the client writes in each of its sessions. Its binding has a tag of its own, so the cluster decides
 * whether the entry is still that of this registration.
 */
final class RemoteRegistration implements Registration {
    private static final Logger LOG = LoggerFactory.getLogger(RemoteRegistration.class);
    private static final long FIRST_RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long MAX_RETRY_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final Registrations all;
    private final CommandExecutor executor;
    private final SessionKeeper keeper;
    private final DictRequests requests;
    private final Registrations.Place place;
    private final Value value;

    private volatile boolean isClosed;
    /** Session of the last write that was sent. */
    private volatile @Nullable Session sentIn;
    /** Session of the last write that took effect. */
    private volatile @Nullable Session writtenIn;

    RemoteRegistration(
            Registrations all,
            CommandExecutor executor,
            DictRequests requests,
            Registrations.Place place,
            Value value) {
        this.all = all;
        this.executor = executor;
        this.keeper = executor.client().keeper();
        this.requests = requests;
        this.place = place;
        this.value = value;
    }

    /** Writes the entry for the first time. */
    Registration begin() {
        return executor.execute(firstWrite());
    }

    CompletableFuture<Registration> beginAsync() {
        CompletableFuture<Registration> future = executor.executeAsync(firstWrite());
        CompletableFuture<?> unused = future.exceptionally(failure -> {
            abandon(); // no caller has the registration, but the write may take effect
            return this;
        });
        return future;
    }

    private TypedCommand<Registration> firstWrite() {
        return new TypedCommand<>(
                requests.put(place.key(), value, DictReply::getDone).command(),
                reply -> this,
                (completion, session) -> {
                    if (completion.isGrant()) {
                        sentIn = session;
                        RemoteRegistration replaced = all.add(place, this);
                        if (replaced != null) {
                            replaced.isClosed = true;
                        }
                        written(session);
                        keeper.later(this::renew, 0); // the next session may be open already
                    }
                });
    }

    private void written(Session session) {
        writtenIn = session;
        if (isClosed) { // the removal may have overtaken a guarded write
            keeper.later(this::abandon, 0);
        }
    }

    /** Writes the entry if the client has a new session. */
    synchronized void renew() {
        Session current = keeper.session();
        if (current != sentIn && current.id() != 0) {
            writeAgain(current, FIRST_RETRY_NANOS);
        }
    }

    /** Writes the entry unless the key exists: another client may have registered it while this one had no session. */
    private synchronized void writeAgain(Session session, long retryNanos) {
        if (isClosed || session != keeper.session()) {
            return;
        }
        sentIn = session;
        try {
            Command.Builder command =
                    requests.putIfAbsent(place.key(), value, DictReply::getDone).command();
            CompletableFuture<?> unused = executor.boundTo(session)
                    .executeAsync(new TypedCommand<>(
                            command, reply -> this, (completion, same) -> completed(completion, session, retryNanos)));
        } catch (RuntimeException e) { // the lock of a guard is not held any more
            giveUp(e);
        }
    }

    private void completed(Completion completion, Session session, long retryNanos) {
        try {
            if (completion.reply().getDict().getDone()) {
                written(session);
                return;
            }
            LOG.debug("registration waits for its key dict={}", requests.object());
        } catch (ObjectDeletedException | StaleTokenException e) {
            giveUp(e);
            return;
        } catch (RuntimeException e) {
            if (retryNanos == FIRST_RETRY_NANOS && !keeper.isClosing()) {
                LOG.warn("registration not written, retrying dict={} reason={}", requests.object(), e.getMessage());
            }
        }
        keeper.later(() -> writeAgain(session, Math.min(2 * retryNanos, MAX_RETRY_NANOS)), retryNanos);
    }

    private void giveUp(RuntimeException reason) {
        LOG.warn("registration closed dict={} reason={}", requests.object(), reason.getMessage());
        isClosed = true;
        all.remove(place, this);
    }

    @Override
    public boolean isRegistered() {
        Session session = writtenIn;
        return !isClosed && !keeper.isClosing() && session != null && session.state() != SessionState.LOST;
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

    /** Ends the writes, and returns the executor for the removal; null if the entry ends with its session anyway. */
    private synchronized @Nullable CommandExecutor stop() {
        isClosed = true;
        all.remove(place, this);
        Session session = sentIn;
        return session == null || session.state() == SessionState.LOST
                ? null
                : executor.unguarded().boundTo(session);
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
