// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.stream;

import com.google.common.collect.Lists;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.SessionId;
import io.holdfast.protocol.v1.Hello;
import io.holdfast.server.gateway.log.Batcher;
import io.holdfast.server.gateway.log.GatewayRequest;
import io.holdfast.server.gateway.log.LeaderTerm;
import java.util.List;

/** Acknowledges the outcomes of a lost session that its client has received, so that its end does not return them. */
final class LostOutcomes {
    private LostOutcomes() {}

    /**
     * Appends the acknowledgements that a Hello reports. It does not wait for a read of the state, because the session
     * could expire meanwhile. Returns false if it has refused the stream.
     */
    static boolean acknowledge(LeaderTerm term, SessionStream stream, Hello hello, Batcher batcher) {
        if (hello.getLostReceivedCount() > Limits.LOST_RECEIVED) {
            stream.refuse(
                    "Hello reports " + hello.getLostReceivedCount() + " outcomes of the lost session; the limit is "
                            + Limits.LOST_RECEIVED + ".",
                    false);
            return false;
        }
        SessionId lost = new SessionId(hello.getLostSession().getSession());
        long user = term.leases().userOf(lost);
        if (term.leases().hasSecret(lost, hello.getLostSession().getSecret())
                && (user == 0 || stream.identity.mayOwn(user, term.kernel().policy()))) {
            for (List<Long> some : Lists.partition(hello.getLostReceivedList(), Limits.ACKNOWLEDGED_PER_COMMAND)) {
                batcher.add(GatewayRequest.Append.of(LogItems.acknowledge(lost, some)));
            }
        }
        return true;
    }
}
