// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.ratelimiter;

import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.RateLimiterCommand;
import io.holdfast.protocol.v1.RateLimiterParameters;
import io.holdfast.protocol.v1.RateLimiterReply;
import io.holdfast.protocol.v1.RateLimiterReserve;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.statemachine.KindDsl;
import io.holdfast.statemachine.Script;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Script commands: {@code open R rate_limiter PERMITS PERIOD BURST}, {@code rate_limiter.reserve R KEY PERMITS
 * [max delay]}, {@code rate_limiter.setRate R PERMITS PERIOD BURST}.
 * The replies are {@code in 100ms left 0}, and {@code not before 100ms left 0}.
 */
public final class RateLimiterDsl implements KindDsl {
    @Override
    public Parameters parameters(Script script, List<String> words) {
        return rate(
                Integer.parseUnsignedInt(words.get(0)),
                Script.nanos(words.get(1)),
                Integer.parseUnsignedInt(words.get(2)));
    }

    @Override
    public Command.Builder command(Script script, String verb, ObjectId object, List<String> words) {
        if (verb.equals("setRate")) {
            return setRate(object.value(), parameters(script, words));
        }
        if (!verb.equals("reserve")) {
            throw new IllegalArgumentException(verb);
        }
        Long maxDelay = words.size() > 2 ? (Long) Script.nanos(words.get(2)) : null;
        return reserve(object.value(), words.get(0), Integer.parseUnsignedInt(words.get(1)), maxDelay);
    }

    @Override
    public String reply(Script script, Reply reply) {
        RateLimiterReply result = reply.getRateLimiter();
        long delay = result.getDelayNanos();
        return (result.getReserved() ? "in " : "not before ")
                + (delay > 0 && delay % 1_000_000 == 0 ? delay / 1_000_000 + "ms" : String.valueOf(delay))
                + " left " + result.getRemaining();
    }

    static Parameters rate(int permits, long periodNanos, int burst) {
        return Parameters.newBuilder()
                .setRateLimiter(RateLimiterParameters.newBuilder()
                        .setPermits(permits)
                        .setPeriodNanos(periodNanos)
                        .setBurst(burst))
                .build();
    }

    static Command.Builder reserve(long limiter, String key, int permits, @Nullable Long maxDelayNanos) {
        RateLimiterReserve.Builder reserve =
                RateLimiterReserve.newBuilder().setKey(key).setPermits(permits);
        if (maxDelayNanos != null) {
            reserve.setMaxDelayNanos(maxDelayNanos);
        }
        return Command.newBuilder()
                .setRateLimiter(
                        RateLimiterCommand.newBuilder().setObject(limiter).setReserve(reserve));
    }

    static Command.Builder setRate(long limiter, Parameters rate) {
        return Command.newBuilder()
                .setRateLimiter(
                        RateLimiterCommand.newBuilder().setObject(limiter).setSetRate(rate.getRateLimiter()));
    }
}
