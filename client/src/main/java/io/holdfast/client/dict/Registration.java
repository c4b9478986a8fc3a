// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.dict;

import io.holdfast.client.lifecycle.Lifecycle;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * An entry of a dict that exists while its client runs; see {@link SharedDict#register}.
 *
 * <p>The entry ends with the client's session. If the cluster still has it when the client opens its next session, it
 * passes to that session. The client checks the entry about once a second, and writes it again if it is absent. That
 * write never replaces an entry: the registration waits while another write has the key, or a right or a limit refuses
 * it. The registration ends if the cause cannot pass, such as a deleted dict or a stale guard; see {@link #lifecycle}.
 * While hundreds of sessions return to a new leader, the checks pause for at most the TTL of the session.
 *
 * <p>A registration is safe for use by multiple threads.
 */
public interface Registration extends AutoCloseable {
    /**
     * Returns whether the registration is open, and its entry existed at the last check in the current session.
     * Does not block.
     */
    boolean isRegistered();

    /** Returns whether the registration is active, resumes or has ended, and why. Does not block. */
    default Lifecycle lifecycle() {
        throw new UnsupportedOperationException(getClass().getName() + " does not implement this method");
    }

    /**
     * Stops writing the entry, and removes it unless another write has replaced it. Waits for the cluster, at most
     * until the session is lost. It needs no right and ignores guards. Does not wait if the session is lost, the
     * client is closed or the dict is deleted.
     */
    @Override
    void close();

    /** Closes the registration like {@link #close}, without blocking. */
    CompletableFuture<@Nullable Void> closeAsync();
}
