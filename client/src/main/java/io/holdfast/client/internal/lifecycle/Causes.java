// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.lifecycle;

import io.holdfast.client.errors.AuthenticationException;
import io.holdfast.client.errors.CallbackRejectedException;
import io.holdfast.client.errors.ClusterUnavailableException;
import io.holdfast.client.errors.CompactedException;
import io.holdfast.client.errors.PermissionDeniedException;
import io.holdfast.client.errors.ResourceExhaustedException;
import io.holdfast.client.errors.ServerFaultException;
import io.holdfast.client.errors.SessionLostException;
import io.holdfast.client.internal.session.SessionKeeper;

/** Separates the failures that can pass from the final ones. */
public final class Causes {
    /** Name of the limit of a cache. It is final, because each attempt would read that many bytes again. */
    public static final String CACHE_BOUND = "maxBytes";

    private Causes() {}

    /** Returns whether the same client can succeed later with the same objects. */
    public static boolean canPass(Throwable cause, SessionKeeper keeper) {
        if (cause instanceof AuthenticationException) {
            return !keeper.hasFixedToken();
        }
        if (cause instanceof ResourceExhaustedException exhausted) {
            return !exhausted.bound().equals(CACHE_BOUND);
        }
        return isRoutine(cause)
                || cause instanceof PermissionDeniedException
                || cause instanceof ServerFaultException
                || cause instanceof CallbackRejectedException
                || cause instanceof OutOfMemoryError;
    }

    /** Returns whether a cause needs no warning, because the session reports it or the next attempt removes it. */
    static boolean isRoutine(Throwable cause) {
        return cause instanceof SessionLostException
                || cause instanceof ClusterUnavailableException
                || cause instanceof CompactedException;
    }
}
