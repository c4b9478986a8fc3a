// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.session;

import io.grpc.Status;
import io.holdfast.client.internal.transport.ConnectFailure;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives up a request that ends each stream over which it is sent, as behind a proxy with a limit of size. It would
 * block all later requests of its session forever. This class belongs to the session thread and is not thread-safe.
 */
final class StreamCuts {
    private static final Logger LOG = LoggerFactory.getLogger(StreamCuts.class);

    private static final int MOST_CUTS = 5;

    /** Size below which a request is never given up, so that a bad network cannot fail a release. */
    private static final int LEAST_BYTES = 4 << 10;

    private final InFlight inFlight;
    private @Nullable String lastCut;
    private @Nullable PendingRequest suspect;
    private int cuts;

    StreamCuts(InFlight inFlight) {
        this.inFlight = inFlight;
    }

    /** Records that a stream has ended after its {@code Welcome}, without a reason from the node. */
    void cut(String address, Status status) {
        lastCut = address + ": " + ConnectFailure.detail(status);
    }

    /**
     * Counts the end of the previous stream, before the requests are sent again.
     *
     * @param received the last command that the cluster has received
     */
    void resumed(long received) {
        String cut = lastCut;
        lastCut = null;
        if (cut == null) {
            return;
        }
        PendingRequest found = firstLarge(received);
        cuts = found == suspect ? cuts + 1 : 1;
        suspect = found;
        if (found != null && cuts >= MOST_CUTS) {
            LOG.warn("request given up because it ends each stream bytes={} last={}", found.encodedBytes(), cut);
            found.giveUp("The stream ended " + cuts + " times in a row while it carried this call of "
                    + found.encodedBytes() + " bytes (" + cut + "). The call had no effect. A proxy probably limits "
                    + "the size of requests: for nginx, set client_max_body_size 0.");
            suspect = null;
        }
    }

    /** Returns the first large request to send again. It exceeds all before it together, or they may be the cause. */
    private @Nullable PendingRequest firstLarge(long received) {
        long before = 0;
        for (PendingRequest pending : inFlight.inOrder()) {
            if (!pending.isGivenUp() && (pending.isQuery() || pending.number() > received)) {
                if (pending.encodedBytes() >= Math.max(LEAST_BYTES, before)) {
                    return pending;
                }
                before += pending.encodedBytes();
            }
        }
        return null;
    }
}
