// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.lock;

import io.holdfast.client.errors.CallbackRejectedException;
import io.holdfast.client.errors.LeaseLostException;
import io.holdfast.client.errors.SessionLostException;
import io.holdfast.client.internal.command.SessionOwned;
import io.holdfast.client.internal.command.TypedCommand;
import io.holdfast.client.internal.session.Session;
import io.holdfast.client.internal.session.SessionState;
import io.holdfast.client.internal.transaction.Grant;
import io.holdfast.client.internal.transaction.RemoteStep;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.lock.SharedMutex;
import io.holdfast.client.object.Guard;
import io.holdfast.client.step.Step;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** One hold of a lock. */
final class RemoteLockHandle implements LockHandle, SessionOwned {
    private enum Phase {
        HELD,
        RELEASING,
        RELEASED
    }

    private final SharedMutex lock;
    private final LockHold holding;
    private volatile long ticket;
    private final LockRequests requests;
    private final AtomicReference<Phase> phase = new AtomicReference<>(Phase.HELD);

    RemoteLockHandle(SharedMutex lock, LockHold holding, long ticket, LockRequests requests) {
        this.lock = lock;
        this.holding = holding;
        this.ticket = ticket;
        this.requests = requests;
    }

    @Override
    public long token() {
        return holding.token();
    }

    @Override
    public long ticket() {
        return ticket;
    }

    /** Sets the ticket of a handle that was created before the reply to its acquire was read. */
    void requestedAt(long revision) {
        ticket = revision;
    }

    @Override
    public SharedMutex lock() {
        return lock;
    }

    @Override
    public Guard guard() {
        return holding.guard();
    }

    LockHold hold() {
        return holding;
    }

    @Override
    public @Nullable Session owner() {
        return holding.isOwned() ? holding.session() : null;
    }

    /** Returns whether the release of this handle has not begun. */
    boolean isUnreleased() {
        return phase.get() == Phase.HELD;
    }

    @Override
    public boolean isHeld() {
        return isUnreleased()
                && holding.isHeld()
                && holding.session().state() == SessionState.CONNECTED
                && !requests.executor().client().keeper().isClosing(); // the cluster may have ended the session
    }

    @Override
    public Optional<Duration> leaseLeft() {
        return holding.lease().left(System.nanoTime());
    }

    @Override
    public void extendLease(Duration lease) {
        long token = token();
        TypedCommand<@Nullable Void> extension = extension(HoldLease.nanos(lease));
        try {
            requests.executorFor(holding).execute(extension);
        } catch (RuntimeException e) {
            throw notExtended(token, e);
        }
    }

    @Override
    public CompletableFuture<@Nullable Void> extendLeaseAsync(Duration lease) {
        long token = token();
        TypedCommand<@Nullable Void> extension;
        try {
            extension = extension(HoldLease.nanos(lease));
        } catch (IllegalMonitorStateException e) {
            return CompletableFuture.failedFuture(e);
        }
        return requests.executorFor(holding).executeAsync(extension).handle((nothing, error) -> extended(token, error));
    }

    private @Nullable Void extended(long token, @Nullable Throwable error) {
        if (error == null) {
            return null;
        }
        throw error instanceof RuntimeException e ? notExtended(token, e) : new CompletionException(error);
    }

    private TypedCommand<@Nullable Void> extension(long nanos) {
        if (!isUnreleased() || holding.isWaiting()) {
            throw new IllegalMonitorStateException(
                    "Lock " + label() + " is not held: this handle was released, or its owner waits for a condition.");
        }
        if (holding.isLost()) {
            throw lost(holding.loss());
        }
        return requests.extension(holding, nanos);
    }

    private RuntimeException notExtended(long token, RuntimeException e) {
        if (e instanceof IllegalMonitorStateException && !holding.isWaiting()) {
            holding.lose(token, cause(e)); // after a forced release, no lease tells that the hold has ended
        }
        boolean isLost =
                e instanceof IllegalMonitorStateException || (e instanceof SessionLostException && holding.isOwned());
        return isLost ? lost(cause(e)) : e;
    }

    /** Returns why the cluster has refused a command of this hold. */
    private String cause(RuntimeException refusal) {
        return (holding.lease().isOver(System.nanoTime()) ? LockRequests.LEASE_ENDED + " " : "") + refusal.getMessage();
    }

    @Override
    public void release() {
        begin();
        try {
            requests.release(holding);
            ended();
        } catch (RuntimeException e) {
            throw failed(e);
        } catch (Error e) {
            phase.set(Phase.HELD); // the release can be repeated
            throw e;
        }
    }

    @Override
    public CompletableFuture<@Nullable Void> releaseAsync() {
        try {
            begin();
        } catch (IllegalMonitorStateException e) {
            return CompletableFuture.failedFuture(e);
        }
        try {
            return requests.releaseAsync(holding).handle((nothing, error) -> released(error));
        } catch (Throwable e) {
            phase.set(Phase.HELD); // the release can be repeated
            throw e;
        }
    }

    private @Nullable Void released(@Nullable Throwable error) {
        if (error == null) {
            ended();
            return null;
        }
        Throwable cause = error instanceof CompletionException && error.getCause() != null ? error.getCause() : error;
        if (cause instanceof RuntimeException e) {
            throw failed(e);
        }
        phase.set(Phase.HELD);
        throw new CompletionException(cause);
    }

    @Override
    public void close() {
        if (phase.get() == Phase.HELD) {
            release();
        }
    }

    @Override
    public Step<@Nullable Void> releaseStep() {
        return RemoteStep.releasing(
                requests.executor().client(),
                new Grant(this, this::begin, this::ended, this::failed),
                () -> requests.releaseAsStep(holding));
    }

    /** Throws {@link LeaseLostException} if this client knows that the hold has ended, or its lease may have. */
    void requireNotLost() {
        if (holding.isLost()) {
            throw lost(holding.loss());
        }
        if (holding.lease().isOver(System.nanoTime())) {
            throw lost(LockRequests.LEASE_ENDED);
        }
    }

    /** Releases a grant that nobody waits for any more, without waiting for the result. */
    void giveBack() {
        if (phase.compareAndSet(Phase.HELD, Phase.RELEASED)) {
            forget();
            requests.releaseInBackground(holding);
        }
    }

    private void begin() {
        if (holding.isWaiting()) {
            throw new IllegalMonitorStateException(
                    "Lock " + label() + " is not held, because its owner waits for a condition.");
        }
        if (!phase.compareAndSet(Phase.HELD, Phase.RELEASING)) {
            throw new IllegalMonitorStateException("Lock " + label() + " was already released by this handle (token "
                    + token() + "). Release each grant once.");
        }
        if (holding.isLost() && holding.isOwned()) { // a lock without an owner can outlive a failed wait
            ended();
            throw lost(holding.loss());
        }
    }

    /** Records that the cluster has released this hold. */
    void ended() {
        phase.set(Phase.RELEASED);
        forget();
    }

    private void forget() {
        if (holding.forget(this)) {
            requests.heldLocks().remove(holding);
        }
    }

    /**
     * Handles a refused release. Returns the exception for the caller. After a transient error, the release can be
     * repeated.
     */
    private RuntimeException failed(RuntimeException e) {
        if (e instanceof LeaseLostException) {
            return e;
        }
        if (e instanceof CallbackRejectedException) { // the release itself was successful
            ended();
            return e;
        }
        if (e instanceof IllegalMonitorStateException) {
            ended();
            return lost(cause(e));
        }
        if (e instanceof SessionLostException) {
            ended();
            return holding.isOwned() ? lost(e.getMessage()) : e;
        }
        phase.set(Phase.HELD);
        return e;
    }

    private LeaseLostException lost(@Nullable String why) {
        return requests.lost(token(), why);
    }

    private String label() {
        return requests.label();
    }

    @Override
    public String toString() {
        return "LockHandle[" + label() + ", token " + token() + ", " + phase.get() + "]";
    }
}
