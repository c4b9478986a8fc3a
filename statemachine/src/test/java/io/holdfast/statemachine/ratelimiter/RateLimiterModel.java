// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.ratelimiter;

import static io.holdfast.statemachine.world.Violation.unless;

import io.holdfast.protocol.v1.Acknowledged;
import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.InspectQuery;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.RateLimiterParameters;
import io.holdfast.protocol.v1.RateLimiterReply;
import io.holdfast.protocol.v1.RateLimiterReserve;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.store.View;
import io.holdfast.statemachine.world.Invariant;
import io.holdfast.statemachine.world.ObjectModel;
import io.holdfast.statemachine.world.SeededRandom;
import io.holdfast.statemachine.world.WorldModel;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Model of a rate limiter. It refills its buckets, which the machine never does. */
final class RateLimiterModel extends ObjectModel {
    /** Less than any fraction of a nanosecond that a change of the rate leaves, and more than its error. */
    private static final double ERROR = 1e-9;

    private long period;
    /** Price of a permit, in nanoseconds of refilling. */
    private long price;

    private long capacity;
    private boolean isChanged;
    private final Map<String, Bucket> buckets = new TreeMap<>();
    /** Keys that have a row, by the ticket of their timer. */
    private final Map<Long, String> stored = new TreeMap<>();

    /** Content of a bucket at a time, in nanoseconds of refilling. It is negative after a reservation with a delay. */
    private record Bucket(double content, long at) {}

    RateLimiterModel(long id, Parameters parameters) {
        super(id, Kind.KIND_RATE_LIMITER, parameters);
        use(parameters.getRateLimiter());
    }

    private void use(RateLimiterParameters rate) {
        period = rate.getPeriodNanos();
        price = (long) Math.ceil((double) period / rate.getPermits());
        capacity = price * rate.getBurst();
    }

    /** Converts each bucket at once, which the machine never does. */
    private void setRate(WorldModel world, RateLimiterParameters rate) {
        if (rate.getBurst() == 0) {
            world.refused(RefusalCode.INVALID_ARGUMENT);
            return;
        }
        long added = Math.max(0, rate.getBurst() - capacity / price);
        Map<String, Double> permits = new TreeMap<>();
        buckets.keySet().forEach(key -> permits.put(key, exactContent(key, world) / price + added));
        use(rate);
        permits.forEach((key, count) -> buckets.put(key, new Bucket(count * price, world.now())));
        isChanged = true;
        world.done(Reply.newBuilder().setAcknowledged(Acknowledged.getDefaultInstance()));
    }

    @Override
    public boolean opensWithOther(Parameters requested) {
        return isChanged && requested.getRateLimiter().getBurst() > 0;
    }

    private long content(String key, WorldModel world) {
        return (long) Math.floor(exactContent(key, world) + ERROR);
    }

    private double exactContent(String key, WorldModel world) {
        Bucket bucket = buckets.get(key);
        return bucket == null
                ? capacity
                : Math.min((double) capacity, bucket.content() + (double) (world.now() - bucket.at()));
    }

    @Override
    public void apply(WorldModel world, Command command) {
        if (command.getRateLimiter().hasSetRate()) {
            setRate(world, command.getRateLimiter().getSetRate());
            return;
        }
        RateLimiterReserve reserve = command.getRateLimiter().getReserve();
        String key = reserve.getKey();
        long cost = reserve.getPermits() * price;
        if (cost <= 0 || cost > capacity) {
            world.refused(RefusalCode.INVALID_ARGUMENT);
            return;
        }
        long delay = Math.max(0, cost - content(key, world));
        boolean isReserved = !reserve.hasMaxDelayNanos() || delay <= reserve.getMaxDelayNanos();
        if (isReserved) {
            buckets.put(key, new Bucket((double) (content(key, world) - cost), world.now()));
        }
        long revision = world.done(Reply.newBuilder()
                .setRateLimiter(RateLimiterReply.newBuilder()
                        .setReserved(isReserved)
                        .setDelayNanos(delay)
                        .setRemaining((int) Math.max(0, content(key, world) / price))));
        if (isReserved && !stored.containsValue(key)) {
            stored.put(revision, key);
            world.parts().add(revision);
            onTimer(world, revision);
        }
    }

    @Override
    public void onTimer(WorldModel world, long ticket) {
        long missing = capacity - content(stored.get(ticket), world);
        if (missing == 0) {
            stored.remove(ticket);
        } else {
            world.parts().arm(id, ticket, (world.now() + missing + period - 1) / period * period);
        }
    }

    @Override
    public void destroy(WorldModel world) {
        world.parts().sweepLater(id);
    }

    @Override
    public void check(View view, WorldModel world) {
        List<String> keys =
                view.scan(RateLimiterMachine.BUCKETS, RateLimiterMachine.BUCKETS.key(id), Integer.MAX_VALUE).stream()
                        .map(row -> row.key().text(1))
                        .toList();
        unless(
                keys.equals(stored.values().stream().sorted().toList()),
                Invariant.CONSISTENT_ROWS,
                "rate limiter %s has the keys %s, not %s",
                id,
                keys,
                stored);
    }

    @Override
    public void checkGone(View view) {
        for (Table<?> table : new RateLimiterGenerator().objectTables()) {
            unless(
                    view.scan(table, table.key(id), 1).isEmpty(),
                    Invariant.NOTHING_LEFT,
                    "%s of rate limiter %s",
                    table,
                    id);
        }
    }

    @Override
    public Query.Builder question(SeededRandom random) {
        return Query.newBuilder().setInspect(InspectQuery.newBuilder().setObject(id));
    }

    @Override
    public void checkAnswer(Query query, Answer answer, WorldModel world) {
        unless(
                answer.getInspection().getRateLimiter().getKeys() == stored.size(),
                Invariant.SEMANTICS,
                "rate limiter %s is reported as %s, but has %s",
                id,
                answer,
                stored);
    }
}
