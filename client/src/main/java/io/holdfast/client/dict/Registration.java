// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.dict;

import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * An entry of a dict that exists while its client runs; see {@link SharedDict#register}.
 *
 * <p>The entry ends with the client's session. If the session is lost, the client writes the entry again in the next
 * one. That write never replaces an entry: while the key exists, or the cluster refuses the write because of a right or
 * a limit, the client tries again at least every 5 s. The registration closes itself if the dict was deleted, or if a
 * guard is stale.
 *
 * <p>The client does not notice when another call replaces or removes the entry. A registration is safe for use by
 * multiple threads.
 */
public interface Registration extends AutoCloseable {
    /**
     * Returns whether the registration is open, and the client has written the entry in its current session. Does not
     * block.
     */
    boolean isRegistered();

    /**
     * Stops writing the entry, and removes it unless another write has replaced it. Waits for the cluster, at most
     * until the session is lost. It needs no right and ignores guards. Does nothing if the session is lost, the client
     * is closed or the dict is deleted.
     */
    @Override
    void close();

    /** Closes the registration like {@link #close}, without blocking. */
    CompletableFuture<@Nullable Void> closeAsync();
}
