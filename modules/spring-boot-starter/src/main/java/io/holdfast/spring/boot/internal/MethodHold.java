// SPDX-License-Identifier: Apache-2.0
package io.holdfast.spring.boot.internal;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.errors.LeaseLostException;
import io.holdfast.client.errors.ResourceExhaustedException;
import io.holdfast.client.lock.LockHandle;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.aopalliance.intercept.MethodInvocation;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/** Hold of one call of a locked method. It outlasts the call within a transaction of the caller. */
final class MethodHold {
    private static final ThreadLocal<@Nullable MethodHold> INNERMOST = new ThreadLocal<>();

    private final @Nullable MethodHold outer = INNERMOST.get();
    private final HoldfastClient client;
    private final long session;
    private final LockHandle handle;
    private final String label;
    private boolean isConfirmed;

    MethodHold(HoldfastClient client, LockHandle handle, String label) {
        this.client = client;
        this.session = client.sessionId();
        this.handle = handle;
        this.label = label;
    }

    /** Returns the holds of the methods that this thread runs, the innermost first. */
    static List<MethodHold> running() {
        List<MethodHold> holds = new ArrayList<>();
        for (MethodHold hold = INNERMOST.get(); hold != null; hold = hold.outer) {
            holds.add(hold);
        }
        return holds;
    }

    @Nullable
    Object run(MethodInvocation call) throws Throwable {
        INNERMOST.set(this);
        try {
            return call.proceed();
        } finally {
            INNERMOST.set(outer);
        }
    }

    LockHandle handle() {
        return handle;
    }

    /** Returns whether the cluster has confirmed this hold for a commit. */
    boolean isConfirmed() {
        return isConfirmed;
    }

    /** Confirms holds before a commit, with one query for each grant, or throws {@code LeaseLostException}. */
    static void confirm(List<MethodHold> holds) {
        Set<Object> grants = new HashSet<>();
        for (MethodHold hold : holds) {
            if (grants.add(hold.handle.guard())) {
                hold.confirmGrant();
            }
            hold.isConfirmed = true;
        }
    }

    /** Asks the cluster, because only it has a record of a forced release. The query outlasts a failover. */
    private void confirmGrant() {
        RuntimeException cause = null;
        try {
            if (mayBeHeld() && handle.lock().inspect().token() == handle.token() && mayBeHeld()) {
                return;
            }
        } catch (RuntimeException e) {
            cause = e;
        }
        throw lost("The transaction rolls back.", cause);
    }

    private boolean mayBeHeld() {
        return client.sessionId() == session
                && handle.leaseLeft().filter(Duration::isZero).isEmpty();
    }

    /** Releases the hold, or throws {@code LeaseLostException}. An interrupt does not end the call. */
    void release() {
        try {
            handle.close();
        } catch (ResourceExhaustedException e) {
            // No caller can repeat the release. The attempts end with the session.
            CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS).execute(this::releaseOrLog);
        } catch (RuntimeException e) {
            throw lost("The method has run, perhaps beside another holder.", e);
        }
    }

    /** Releases the hold where an exception would hide the outcome of the method or its transaction. */
    void releaseOrLog() {
        try {
            release();
        } catch (LeaseLostException e) {
            LogFactory.getLog(MethodHold.class)
                    .warn("hold lost before its release lock=" + label + " cause=" + e.getCause());
        }
    }

    private LeaseLostException lost(String consequence, @Nullable Throwable cause) {
        LeaseLostException lost = new LeaseLostException("The lock " + label + " with token " + handle.token()
                + " is lost, or the cluster cannot confirm it. " + consequence);
        lost.initCause(cause);
        return lost;
    }
}
