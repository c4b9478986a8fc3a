// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.ratelimiter;

import io.holdfast.client.inspect.ObjectIdentity;
import io.holdfast.client.internal.codec.DynamicCodec;
import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.command.ObjectRef;
import io.holdfast.client.internal.object.KindDescriptor;
import io.holdfast.client.ratelimiter.Rate;
import io.holdfast.client.ratelimiter.RateLimiterInfo;
import io.holdfast.client.ratelimiter.SharedRateLimiter;
import io.holdfast.protocol.v1.Inspection;
import io.holdfast.protocol.v1.RateLimiterParameters;
import java.time.Duration;

/** Describes rate limiters. */
public final class RateLimiterKind implements KindDescriptor<RateLimiterInfo> {
    public static final RateLimiterKind KIND = new RateLimiterKind();

    private RateLimiterKind() {}

    @Override
    public RateLimiterInfo info(ObjectIdentity object, Inspection inspection) {
        RateLimiterParameters rate = inspection.getParameters().getRateLimiter();
        return new RateLimiterInfo(
                object,
                new Rate(rate.getPermits(), Duration.ofNanos(rate.getPeriodNanos()), rate.getBurst()),
                inspection.getRateLimiter().getKeys());
    }

    @Override
    public SharedRateLimiter open(
            ObjectRef object, RateLimiterInfo info, CommandExecutor executor, DynamicCodec codec) {
        return new RemoteRateLimiter(object, "", executor);
    }
}
