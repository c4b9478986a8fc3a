// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.ratelimiter;

import com.google.protobuf.ByteString;
import io.holdfast.statemachine.rows.BucketRow;
import io.holdfast.statemachine.rows.RateChange;
import io.holdfast.statemachine.rows.RateLimiterRow;
import java.math.BigInteger;

/**
 * Counts the permits that a limiter has offered to each bucket since log time 0. A bucket is full at a fixed reading of
 * this meter, whatever the rates until then. So a change of the rate writes one row, however many keys there are.
 */
record RefillMeter(RateLimiterRow limiter) {
    /** Bits of a reading for the fraction of a permit. They resolve far less than a nanosecond of any interval. */
    private static final int FRACTION_BITS = 64;

    /** Time to refill the largest debt that a reservation can cause. A lower rate does not lengthen it. */
    private static final BigInteger LONGEST = BigInteger.valueOf(2 * RateLimiterMachine.MAX_NANOS);

    /** Returns the log time at which a bucket is full at the current rate. It may have passed. */
    long fullAt(BucketRow bucket) {
        RateChange change = limiter.getChange();
        if (bucket.getChange() == change.getRevision()) {
            return bucket.getFullAt();
        }
        BigInteger full = bucket.getChange() == 0
                ? permits(bucket.getFullAt(), change.getFirstInterval())
                : decode(bucket.getFullReading());
        BigInteger surplus = decode(change.getReading()).subtract(full).min(BigInteger.ZERO);
        // The shift rounds the negative surplus down, and so the time up.
        BigInteger nanos = surplus.multiply(BigInteger.valueOf(limiter.getInterval()))
                .shiftRight(FRACTION_BITS)
                .negate();
        return change.getTime() + nanos.min(LONGEST).longValueExact();
    }

    /** Returns the row of a bucket that is full at that log time. */
    BucketRow bucket(long fullAt) {
        BucketRow.Builder row = BucketRow.newBuilder().setFullAt(fullAt);
        if (limiter.hasChange()) {
            row.setChange(limiter.getChange().getRevision()).setFullReading(encode(readingAt(fullAt)));
        }
        return row.build();
    }

    /** Ends the current rate. A smaller burst advances the meter, because each bucket lacks fewer permits then. */
    RateChange change(long revision, long now, int burst) {
        BigInteger reading = readingAt(now)
                .add(BigInteger.ONE) // rounded up, so that no error of rounding adds a nanosecond
                .add(permits(Math.max(0, limiter.getBurst() - burst), 1));
        return RateChange.newBuilder()
                .setRevision(revision)
                .setTime(now)
                .setReading(encode(reading))
                .setFirstInterval(limiter.hasChange() ? limiter.getChange().getFirstInterval() : limiter.getInterval())
                .build();
    }

    private BigInteger readingAt(long time) {
        RateChange change = limiter.getChange();
        return decode(change.getReading()).add(permits(time - change.getTime(), limiter.getInterval()));
    }

    private static BigInteger permits(long nanos, long interval) {
        return BigInteger.valueOf(nanos).shiftLeft(FRACTION_BITS).divide(BigInteger.valueOf(interval));
    }

    private static BigInteger decode(ByteString reading) {
        return new BigInteger(1, reading.toByteArray());
    }

    private static ByteString encode(BigInteger reading) {
        return ByteString.copyFrom(reading.toByteArray());
    }
}
