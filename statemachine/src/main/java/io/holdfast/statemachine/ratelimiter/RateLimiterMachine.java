// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.ratelimiter;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.Inspection;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.RateLimiterCommand;
import io.holdfast.protocol.v1.RateLimiterInspection;
import io.holdfast.protocol.v1.RateLimiterParameters;
import io.holdfast.protocol.v1.RateLimiterReply;
import io.holdfast.protocol.v1.RateLimiterReserve;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.statemachine.core.ApplyContext;
import io.holdfast.statemachine.core.CommandOutcome;
import io.holdfast.statemachine.core.Contents;
import io.holdfast.statemachine.core.ObjectRegistry;
import io.holdfast.statemachine.core.ParameterText;
import io.holdfast.statemachine.core.ReadContext;
import io.holdfast.statemachine.core.SweepProgress;
import io.holdfast.statemachine.core.TypedMachine;
import io.holdfast.statemachine.rows.BucketRow;
import io.holdfast.statemachine.rows.BucketTimerRow;
import io.holdfast.statemachine.rows.ObjectRow;
import io.holdfast.statemachine.rows.RateChange;
import io.holdfast.statemachine.rows.RateLimiterRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.RowUsage;
import io.holdfast.statemachine.store.RowWeight;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.store.Table.Buffering;
import io.holdfast.statemachine.store.Tables;
import org.jspecify.annotations.Nullable;

/**
 * Rules of RateLimiter: one token bucket for each key, in the form of the generic cell rate algorithm. The only state
 * of a bucket is the log time at which it is full again. Each permit moves that time by one interval, and is usable
 * once that time is at most {@code burst} intervals away. So no timer refills a bucket, and no command waits.
 *
 * <p>A full bucket needs no row. The timer that removes the row changes no result.
 */
public final class RateLimiterMachine extends TypedMachine<RateLimiterRow, RateLimiterCommand> {
    /** Buckets that are not full; their usage includes their timers: {@code object | key -> BucketRow}. */
    public static final Table<BucketRow> BUCKETS = Table.of(
                    96, "BUCKETS", BucketRow.parser(), ClusterVersions.RATE_LIMITERS)
            .with(
                    RowUsage.of(17, RowUsage.OWN, (key, row) -> 2 * (RowUsage.ELEMENT_BYTES + key.lengthAfter(1))),
                    RowWeight.flat(),
                    Buffering.CACHED);

    /** Rate limiters: {@code object -> RateLimiterRow}. */
    static final Table<RateLimiterRow> RATE_LIMITERS =
            Table.withoutValues(95, "RATE_LIMITERS", RateLimiterRow.parser(), ClusterVersions.RATE_LIMITERS);

    /**
     * Timers of buckets; the ticket is the revision that added the bucket: {@code object | ticket -> BucketTimerRow}.
     */
    static final Table<BucketTimerRow> BUCKET_TIMERS =
            Table.withoutValues(97, "BUCKET_TIMERS", BucketTimerRow.parser(), ClusterVersions.RATE_LIMITERS);

    private static final long SECOND_NANOS = 1_000_000_000;

    /** Bound of all times, which keeps their sums far from an overflow. */
    static final long MAX_NANOS = Limits.LIMITER_DAYS * 86_400 * SECOND_NANOS;

    public RateLimiterMachine() {
        super(Kind.KIND_RATE_LIMITER, RATE_LIMITERS, RateLimiterCommand::getObject, BUCKETS, BUCKET_TIMERS);
    }

    @Override
    protected CommandOutcome apply(
            ApplyContext context, ObjectId object, RateLimiterRow limiter, RateLimiterCommand command) {
        return switch (command.getOperationCase()) {
            case RESERVE -> {
                CommandOutcome invalid = refusal(limiter, command.getReserve());
                yield invalid != null ? invalid : reserve(context, object, limiter, command.getReserve());
            }
            case SET_RATE -> setRate(context, object, limiter, command.getSetRate());
            case OPERATION_NOT_SET -> CommandOutcome.unsupported();
        };
    }

    private CommandOutcome setRate(
            ApplyContext context, ObjectId object, RateLimiterRow limiter, RateLimiterParameters rate) {
        if (context.version() < ClusterVersions.RATE_CHANGES) {
            return CommandOutcome.unsupported();
        }
        CommandOutcome invalid = rateRefusal(rate);
        if (invalid != null) {
            return invalid;
        }
        RateChange change = new RefillMeter(limiter).change(context.revision(), context.now(), rate.getBurst());
        write(context, object, withRate(limiter.toBuilder().setChange(change), rate));
        ObjectRow.Builder row = ObjectRegistry.require(context.rows(), object).toBuilder();
        row.getParametersBuilder().setRateLimiter(rate);
        context.write(Tables.OBJECTS, object, row.build());
        return CommandOutcome.acknowledged();
    }

    /** Programs that name an earlier rate must still start after a change, and must not undo it. */
    @Override
    public boolean opensWithOther(ApplyContext context, ObjectId object, Parameters requested) {
        return context.version() >= ClusterVersions.RATE_CHANGES
                && require(context.rows(), object).hasChange()
                && rateRefusal(requested.getRateLimiter()) == null;
    }

    private static @Nullable CommandOutcome refusal(RateLimiterRow limiter, RateLimiterReserve command) {
        int bytes = command.getKeyBytes().size();
        if (bytes > Limits.LIMITER_KEY_BYTES) {
            return CommandOutcome.tooLarge(
                    "limiter-key-bytes",
                    "The key has " + bytes + " bytes. It can have at most " + Limits.LIMITER_KEY_BYTES + ".");
        }
        return command.getPermits() >= 1 && command.getPermits() <= limiter.getBurst()
                ? null
                : CommandOutcome.refused(
                        RefusalCode.INVALID_ARGUMENT,
                        "The command needs " + Integer.toUnsignedString(command.getPermits())
                                + " permits. Request 1 to " + limiter.getBurst()
                                + ", which is the burst of the rate limiter.");
    }

    private CommandOutcome reserve(
            ApplyContext context, ObjectId object, RateLimiterRow limiter, RateLimiterReserve command) {
        Key key = BUCKETS.key(object.value(), command.getKey());
        BucketRow bucket = context.rows().get(BUCKETS, key);
        RefillMeter meter = new RefillMeter(limiter);
        long before = bucket == null ? 0 : Math.max(0, meter.fullAt(bucket) - context.now());
        long after = before + command.getPermits() * limiter.getInterval();
        long delay = Math.max(0, after - limiter.getBurst() * limiter.getInterval());
        if (command.hasMaxDelayNanos() && Long.compareUnsigned(delay, command.getMaxDelayNanos()) > 0) {
            return reply(limiter, false, delay, before);
        }
        if (delay > MAX_NANOS) {
            return CommandOutcome.exhausted(
                    "limiter-days",
                    "The permits of the next " + Limits.LIMITER_DAYS + " days are reserved, which is the limit."
                            + " Use a timeout, or a higher rate.");
        }
        if (bucket == null && limiter.getBuckets() >= Limits.KEYS_PER_LIMITER) {
            return CommandOutcome.exhausted(
                    "keys-per-limiter",
                    "The buckets of " + limiter.getBuckets() + " keys are not full, which is the limit."
                            + " Try again later, or use several rate limiters.");
        }
        long fullAt = context.now() + after;
        context.rows().upsert(BUCKETS, key, meter.bucket(fullAt));
        if (bucket == null) {
            arm(context, object, context.revision(), command.getKey(), deadline(limiter, fullAt));
            write(
                    context,
                    object,
                    limiter.toBuilder().setBuckets(limiter.getBuckets() + 1).build());
        }
        return reply(limiter, true, delay, after);
    }

    private static CommandOutcome reply(RateLimiterRow limiter, boolean reserved, long delay, long untilFull) {
        long missing = divideUp(untilFull, limiter.getInterval());
        return new CommandOutcome.Done(Reply.newBuilder()
                .setRateLimiter(RateLimiterReply.newBuilder()
                        .setReserved(reserved)
                        .setDelayNanos(delay)
                        .setRemaining((int) Math.max(0, limiter.getBurst() - missing))));
    }

    private static long deadline(RateLimiterRow limiter, long fullAt) {
        return divideUp(fullAt, limiter.getGranularity()) * limiter.getGranularity();
    }

    static long divideUp(long dividend, long divisor) {
        return -Math.floorDiv(-dividend, divisor);
    }

    private static void arm(ApplyContext context, ObjectId object, long ticket, String key, long deadline) {
        BucketTimerRow timer =
                BucketTimerRow.newBuilder().setKey(key).setDeadline(deadline).build();
        context.rows().upsert(BUCKET_TIMERS, BUCKET_TIMERS.key(object.value(), ticket), timer);
        context.timers().arm(deadline, object, ticket);
    }

    @Override
    public void onTimer(ApplyContext context, ObjectId object, long ticket) {
        RateLimiterRow limiter = require(context.rows(), object);
        Key timer = BUCKET_TIMERS.key(object.value(), ticket);
        String name = context.rows().require(BUCKET_TIMERS, timer).getKey();
        Key bucket = BUCKETS.key(object.value(), name);
        long fullAt = new RefillMeter(limiter).fullAt(context.rows().require(BUCKETS, bucket));
        if (fullAt > context.now()) {
            arm(context, object, ticket, name, deadline(limiter, fullAt));
        } else {
            context.rows().delete(BUCKET_TIMERS, timer);
            context.rows().delete(BUCKETS, bucket);
            write(
                    context,
                    object,
                    limiter.toBuilder().setBuckets(limiter.getBuckets() - 1).build());
        }
    }

    @Override
    public @Nullable CommandOutcome create(ApplyContext context, ObjectId object, Parameters parameters) {
        CommandOutcome invalid = rateRefusal(parameters.getRateLimiter());
        if (invalid == null) {
            insert(context, object, withRate(RateLimiterRow.newBuilder(), parameters.getRateLimiter()));
        }
        return invalid;
    }

    private static @Nullable CommandOutcome rateRefusal(RateLimiterParameters rate) {
        long period = rate.getPeriodNanos();
        if (rate.getPermits() < 1
                || period < rate.getPermits()
                || period > MAX_NANOS
                || rate.getBurst() < 1
                || rate.getBurst() > MAX_NANOS / (period / rate.getPermits())) {
            return CommandOutcome.refused(
                    RefusalCode.INVALID_ARGUMENT,
                    "A rate limiter needs 1 to " + Integer.MAX_VALUE + " permits for a period, at most one for each"
                            + " nanosecond, and a burst of 1 to " + Integer.MAX_VALUE + " permits. The period and the"
                            + " time to fill a bucket can have at most " + Limits.LIMITER_DAYS + " days.");
        }
        return null;
    }

    private static RateLimiterRow withRate(RateLimiterRow.Builder row, RateLimiterParameters rate) {
        long period = rate.getPeriodNanos();
        return row.setInterval(divideUp(period, rate.getPermits())) // rounded up, so that the rate is never exceeded
                .setBurst(rate.getBurst())
                .setGranularity(Math.min(period, SECOND_NANOS))
                .build();
    }

    @Override
    public boolean destroy(ApplyContext context, ObjectId object) {
        if (require(context.rows(), object).getBuckets() > 0) {
            context.sweeps().add(Contents.BUCKETS, object.value());
        }
        delete(context, object);
        return false;
    }

    @Override
    public SweepProgress sweep(ApplyContext context, Contents contents, long object, @Nullable Key from, int limit) {
        return context.sweeps().removeRows(BUCKET_TIMERS, object, from, limit, timer -> {
            context.timers()
                    .disarmIfArmed(
                            timer.row().getDeadline(),
                            new ObjectId(object),
                            timer.key().number(1));
            context.rows().delete(BUCKETS, BUCKETS.key(object, timer.row().getKey()));
        });
    }

    @Override
    public void describe(Parameters parameters, ParameterText text) {
        RateLimiterParameters rate = parameters.getRateLimiter();
        text.add("permits", Integer.toUnsignedLong(rate.getPermits()));
        text.add("period_nanos", rate.getPeriodNanos());
        text.add("burst", Integer.toUnsignedLong(rate.getBurst()));
    }

    @Override
    protected void inspect(
            ReadContext context, ObjectId object, RateLimiterRow limiter, Inspection.Builder inspection) {
        inspection.setRateLimiter(RateLimiterInspection.newBuilder().setKeys(limiter.getBuckets()));
    }
}
