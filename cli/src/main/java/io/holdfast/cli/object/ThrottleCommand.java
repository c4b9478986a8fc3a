// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.object;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.inspect.ObjectInfo;
import io.holdfast.client.ratelimiter.Rate;
import io.holdfast.client.ratelimiter.RateLimiterInfo;
import io.holdfast.client.ratelimiter.SharedRateLimiter;
import io.holdfast.protocol.Limits;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Takes permits from a rate limiter. */
@Command(name = "throttle", description = "Takes permits from a rate limiter, and ends when they are usable.")
public final class ThrottleCommand extends ObjectSubcommand {

    @Option(
            names = "--rate",
            paramLabel = "N",
            description = "Permits in each period. Creates the limiter. Default: the rate of the existing one.")
    private @Nullable Integer perPeriod;

    @Option(names = "--per", paramLabel = "DURATION", description = "The period of --rate. Default: 1s.")
    private @Nullable Duration period;

    @Option(names = "--burst", paramLabel = "N", description = "The capacity of a bucket. Default: as --rate.")
    private @Nullable Integer burst;

    @Option(
            names = "--set",
            description = "Sets --rate, --per and --burst for all users and keys of the limiter, and takes no permit.")
    private boolean sets;

    @Option(names = "--bucket", paramLabel = "KEY", description = "Uses the bucket of this key.")
    private String key = "";

    @Option(names = "--permits", paramLabel = "N", description = "The number of permits. Default: 1.")
    private int permits = 1;

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            description = "Ends with 75 at once, and takes nothing, if the delay would be longer. Default: no limit.")
    private Duration timeout = FOREVER;

    @Override
    int run(HoldfastClient client) throws InterruptedException {
        requireBytes("--bucket", key, 0, Limits.LIMITER_KEY_BYTES);
        Optional<ObjectInfo> found = find(client);
        if (sets) {
            return set(client, found);
        }
        Rate rate = perPeriod != null
                ? requested(perPeriod)
                : existing(found.orElseThrow(() -> usage("no object has the name '" + name + "'; --rate creates it")));
        Rate current = found.orElse(null) instanceof RateLimiterInfo info ? info.rate() : rate;
        if (permits < 1 || permits > current.burst()) {
            throw usage("--permits is " + permits + "; use 1 to the burst, which is " + current.burst());
        }
        SharedRateLimiter limiter = client.rateLimiter(name, rate);
        if (found.isEmpty()) {
            reportCreated("rate limiter");
        } else if (!current.equals(rate)) {
            warn("--rate has no effect, because the rate of '" + name + "' was changed; --set changes it again");
        }
        return limiter.forKey(key).tryAcquire(permits, timeout)
                ? print("ok", Map.<String, Object>of("name", name, "permits", permits))
                : timedOut("the permits of '" + name + "' are not usable in time");
    }

    private int set(HoldfastClient client, Optional<ObjectInfo> found) {
        if (perPeriod == null || !key.isEmpty() || permits != 1 || !timeout.equals(FOREVER)) {
            throw usage("--set needs --rate, and excludes --bucket, --permits and --timeout");
        }
        Rate rate = requested(perPeriod);
        client.rateLimiter(name, found.map(this::rateOf).orElse(rate)).setRate(rate);
        if (found.isEmpty()) {
            reportCreated("rate limiter");
        }
        return print("ok", Map.of("name", name));
    }

    private Rate requested(int count) {
        try {
            return new Rate(
                    count,
                    Objects.requireNonNullElse(period, Duration.ofSeconds(1)),
                    Objects.requireNonNullElse(burst, count));
        } catch (IllegalArgumentException e) {
            throw usage("--rate, --per and --burst must be positive");
        }
    }

    private Rate existing(ObjectInfo found) {
        if (period != null || burst != null) {
            throw usage("--per and --burst need --rate");
        }
        return rateOf(found);
    }

    private Rate rateOf(ObjectInfo found) {
        if (!(found instanceof RateLimiterInfo limiter)) {
            throw wrongKind(found, "a rate limiter");
        }
        return limiter.rate();
    }
}
