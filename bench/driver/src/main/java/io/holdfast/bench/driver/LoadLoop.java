// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.driver;

import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/**
 * Calls of all callers in one window.
 *
 * <p>In a closed loop, each caller begins a call when its previous one has ended. In an open loop, the calls have a
 * schedule, and a latency counts from the scheduled time. So a stall also counts for the calls that it delays, which
 * avoids coordinated omission.
 */
final class LoadLoop {
    /** Longest shift of a scheduled call. It is a multiple of each usual period of the kernel's tick. */
    private static final long MAX_SHIFT_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    /** The fractions of its multiples are spread evenly. */
    private static final double GOLDEN_RATIO = (1 + Math.sqrt(5)) / 2;

    private final Time time;
    private final long begin;
    private final long end;
    private final long intervalNanos;
    private final Histogram latencies = new ConcurrentHistogram(TimeUnit.HOURS.toNanos(1), 3);
    private final AtomicLong scheduled = new AtomicLong();
    private long rounds;

    /** Source of time, in nanoseconds. */
    interface Time {
        default long now() {
            return System.nanoTime();
        }

        default void await(long deadline) {
            while (deadline - now() > 0) {
                LockSupport.parkNanos(deadline - now());
            }
        }
    }

    /** @param rate calls per second of all callers; 0 for a closed loop */
    LoadLoop(Time time, long nanos, double rate) {
        this.time = time;
        this.begin = time.now();
        this.end = begin + nanos;
        this.intervalNanos = rate == 0 ? 0 : Math.max(1, (long) (1e9 / rate));
    }

    /**
     * Runs the calls of one caller, and returns their number.
     *
     * @param inRounds whether all callers must make the same number of calls, as the parties of a barrier
     */
    long run(Driver.Call call, boolean inRounds) throws Exception {
        for (long calls = 0; ; calls++) {
            long start = intervalNanos == 0 || inRounds ? time.now() : startOf(scheduled.getAndIncrement());
            if (inRounds ? !hasRound(calls) : start - end >= 0) {
                return calls;
            }
            time.await(start);
            call.run();
            latencies.recordValue(time.now() - start);
        }
    }

    /**
     * Returns the scheduled time of a call, which is shifted within its interval. The profiler samples at the ticks of
     * the kernel, so with exact intervals it would see the same few instants of each call.
     */
    private long startOf(long call) {
        double shift = ((double) call * GOLDEN_RATIO) % 1;
        return begin + call * intervalNanos + (long) (shift * (double) Math.min(intervalNanos, MAX_SHIFT_NANOS));
    }

    /**
     * Runs the calls in turn as the only caller, and returns a window for each. Its latencies count from the real start
     * of a call, because at a low rate the delay of the timer would be a large part of them.
     */
    List<Window> runInTurn(List<Driver.Call> calls) throws Exception {
        List<Histogram> each = calls.stream().map(call -> new Histogram(3)).toList();
        int[] turn = {0};
        Driver.Call next = () -> {
            int index = turn[0]++ % calls.size();
            long start = time.now();
            calls.get(index).run();
            each.get(index).recordValue(time.now() - start);
        };
        run(next, false);
        time.await(end);
        long nanos = time.now() - begin;
        return each.stream()
                .map(own -> new Window(nanos, own.getTotalCount(), own.getTotalCount(), own))
                .toList();
    }

    private synchronized boolean hasRound(long round) {
        if (round == rounds && time.now() - end < 0) {
            rounds++;
        }
        return round < rounds;
    }

    /** Returns the result, after all callers have ended. */
    Window window(LongSummaryStatistics calls) {
        return new Window(Math.max(time.now(), end) - begin, calls.getMin(), calls.getMax(), latencies);
    }
}
