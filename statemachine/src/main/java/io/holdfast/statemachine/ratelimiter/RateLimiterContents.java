// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.ratelimiter;

import io.holdfast.protocol.v1.ContentEntry;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.contents.ContentAdapter;
import io.holdfast.statemachine.core.Conditions;
import java.util.Objects;
import java.util.Optional;

/** The stored keys of a limiter, with their permits: negative if later ones are reserved. It needs the rows. */
public final class RateLimiterContents extends ContentAdapter {
    public RateLimiterContents(Source source) {
        super(source, Shape.SEQUENCE, 0);
    }

    @Override
    public Page page(String after, int limit) {
        var rows = Objects.requireNonNull(source.rows());
        var limiter = rows.view().require(RateLimiterMachine.RATE_LIMITERS, RateLimiterMachine.RATE_LIMITERS.key(id));
        var end = RateLimiterMachine.BUCKETS.key(id).afterPrefix();
        var buckets =
                rows.view().scan(RateLimiterMachine.BUCKETS, RateLimiterMachine.BUCKETS.key(id, after), end, limit + 1);
        var entries = buckets.stream().limit(limit).map(bucket -> {
            long nanos = Math.max(0, new RefillMeter(limiter).fullAt(bucket.row()) - rows.now());
            long permits = limiter.getBurst() - RateLimiterMachine.divideUp(nanos, limiter.getInterval());
            var facts = ContentEntry.newBuilder().setLeftNanos(nanos);
            return new Entry(text(bucket.key().text(1)), Conditions.of(permits), facts.build(), 0);
        });
        String next = buckets.size() > limit ? buckets.get(limit).key().text(1) : "";
        return new Page(entries.toList(), next);
    }

    @Override
    public Optional<Entry> find(Value key) {
        return first(key.getText()).filter(bucket -> bucket.key().equals(key));
    }
}
