// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.election;

import io.holdfast.client.inspect.ObjectIdentity;
import io.holdfast.client.inspect.ObjectInfo;
import io.holdfast.client.inspect.OwnerInfo;
import io.holdfast.client.inspect.WaiterList;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * State of a {@link SharedElection}. {@link SharedElection#leader} returns the value of the leader.
 *
 * @param object the identity of the election
 * @param lockDelay how long no candidate is elected after the session of the leader has expired
 * @param leader the owner of the current term; null if there is none
 * @param token the fencing token of the current term; 0 if there is none
 * @param ledFor the time since the term began
 * @param closedFor the remaining lock delay
 * @param candidates the campaigns that wait, in their order
 */
public record ElectionInfo(
        ObjectIdentity object,
        Duration lockDelay,
        @Nullable OwnerInfo leader,
        long token,
        Duration ledFor,
        Duration closedFor,
        WaiterList candidates)
        implements ObjectInfo {}
