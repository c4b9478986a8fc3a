// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the waits alone, and in a model of a leader whose followers take one entry at a time. */
class ReturningCallersTest {
    private static final long COMMIT = 2_000_000;
    private static final int ENTRIES = 5_000;

    private long now;
    private long used;
    private final ReturningCallers callers = new ReturningCallers(new ProcessorWaits(() -> used));

    /** Lets the means settle, with entries whose thread needs 100 ns and waits for that many more. */
    private void learn(long commit, long waited) {
        for (int i = 0; i < 500; i++) {
            callers.appended(1);
            callers.committed(commit, 0, now);
            used += 100;
            now += 100 + waited;
            callers.answered(1, now);
        }
        callers.appended(1);
    }

    private long request() {
        callers.returned();
        return callers.delay(now, true);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void singleCaller_neverWaits(int outcomes) {
        learn(COMMIT, 0);
        callers.committed(COMMIT, 0, now);
        callers.answered(outcomes, now);
        assertThat(request()).isZero();
    }

    @Test
    void batch_waitsForTheOutcomes_andThenForTheLastCaller() {
        learn(COMMIT, 0);
        callers.committed(COMMIT, 1, now);
        assertThat(callers.delay(now, true)).isPositive();
        callers.answered(2, now);
        assertThat(request()).isPositive();
        assertThat(callers.isDelaying()).isTrue();
        assertThat(request()).isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "2000000, 0, 2000000", // one commit
        "2000000, 25, 4000000", // scarce processors
        "2000000, 900, 8000000", // at most four commits
        "300000000, 900, 20000000" // a slow disk
    })
    void limit_followsTheCommits_andTheWaitsForAProcessor(long commit, long waited, long limit) {
        learn(commit, waited);
        callers.committed(commit, 1, now);
        assertThat(callers.delay(now, true)).isCloseTo(limit, withinPercentage(1));
        assertThat(callers.delay(now + limit + limit / 100, true)).isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "8, 10, 2800000", // as for one request
        "20, 10, 4000000",
        "32, 10, 5200000",
        "1000, 10, 5200000",
        "1000, 25, 8000000", // at most four commits
        "1000, 0, 2000000" // free processors
    })
    void limit_risesFasterAfterALargeBatch(int requests, long waited, long limit) {
        learn(COMMIT, waited);
        callers.appended(requests);
        callers.committed(COMMIT, 1, now);
        assertThat(callers.delay(now, true)).isCloseTo(limit, withinPercentage(1));
    }

    @Test
    void slowNetwork_causesNoWait() {
        learn(COMMIT, 0);
        callers.committed(0, 1, now);
        callers.answered(5, now);
        assertThat(request()).isZero();
    }

    @Test
    void furtherCommit_doesNotExtendTheWait() {
        learn(COMMIT, 0);
        callers.committed(COMMIT, 1, now);
        callers.delay(now, true);
        callers.committed(COMMIT, 1, now + COMMIT / 2);
        assertThat(callers.delay(now + COMMIT, true)).isZero();
        assertThat(callers.isDelaying()).isFalse();
    }

    /** The thread joins each burst, so neither the first request of a burst nor the whole burst is replaced in time. */
    @Test
    void threadWithBurstsAndSingleCalls_isRarelyDelayed() {
        learn(COMMIT, 0);
        int waits = 0;
        for (int round = 0; round < 1_000; round++) {
            waits += entry(true, 1, 19) + entry(false, 19, 0) + entry(true, 1, 0);
        }
        assertThat(waits).isBetween(1, 30);
    }

    /** Returns 1 if the entry has waited. Its request is new, or its requests have missed the previous entry. */
    private int entry(boolean isNew, int requests, int missed) {
        long delay = isNew ? request() : callers.delay(now, true);
        now += delay;
        assertThat(callers.delay(now, true)).isZero();
        callers.appended(requests);
        now += COMMIT;
        callers.committed(COMMIT, missed, now);
        callers.answered(requests, now);
        return delay > 0 ? 1 : 0;
    }

    /** Requests in each entry, with the share of the entries that have waited, and the mean time of a request. */
    private record Run(double requests, double waited, double commits) {}

    /** @param away the longest time of a caller between two requests; 0 if it does not return */
    private Run run(List<Long> times, long away) {
        Random random = new Random(1);
        PriorityQueue<Long> coming = new PriorityQueue<>(times);
        List<Long> queue = new ArrayList<>();
        long requests = 0;
        long waited = 0;
        long nanos = 0;
        for (int entry = 0; entry < ENTRIES; entry++) {
            boolean hasWaited = false;
            while (queue.isEmpty() || callers.delay(now, true) > 0) {
                hasWaited |= !queue.isEmpty();
                now = Math.min(coming.element(), queue.isEmpty() ? Long.MAX_VALUE : now + callers.delay(now, true));
                receive(coming, queue);
            }
            List<Long> batch = List.copyOf(queue);
            queue.clear();
            callers.appended(batch.size());
            now += COMMIT;
            receive(coming, queue);
            callers.committed(COMMIT, queue.size(), now);
            callers.answered(batch.size(), now);
            for (long arrival : batch) {
                nanos += now - arrival;
                if (away > 0) {
                    coming.add(now + 1 + random.nextLong(away));
                }
            }
            requests += batch.size();
            waited += hasWaited ? 1 : 0;
        }
        return new Run((double) requests / ENTRIES, (double) waited / ENTRIES, (double) nanos / COMMIT / requests);
    }

    private void receive(PriorityQueue<Long> coming, List<Long> queue) {
        while (!coming.isEmpty() && coming.element() <= now) {
            queue.add(coming.remove());
            callers.returned();
        }
    }

    private List<Long> arrivals(int count, double perCommit) {
        Random random = new Random(2);
        long[] time = {now};
        return IntStream.range(0, count)
                .mapToObj(i -> time[0] += (long) (random.nextExponential() * COMMIT / perCommit))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 4, 64, 500})
    void callersThatReturnSoon_shareEachEntry(int count) {
        Run run = run(arrivals(count, count / 2.0), COMMIT / 4);
        assertThat(run.requests()).isGreaterThan(0.99 * count);
        assertThat(run.commits()).isLessThan(1.2); // two groups need nearly 2
    }

    @Test
    void manyCallers_thatNeedThreeCommits_shareEachEntry_whileProcessorsAreScarce() {
        learn(COMMIT, 25);
        assertThat(run(arrivals(64, 32), 3 * COMMIT).requests()).isGreaterThan(60);
    }

    @Test
    void callersThatReturnLate_delayFewEntries() {
        assertThat(run(arrivals(64, 16), 5 * COMMIT).waited()).isLessThan(0.01);
    }

    @ParameterizedTest
    @CsvSource({"0.1, 0", "1, 0", "3, 0", "30, 0", "0.1, 900", "1, 900", "3, 900", "30, 900"})
    void independentCallers_areHardlyDelayed(double perCommit, long waited) {
        learn(COMMIT, waited);
        Run run = run(arrivals(ENTRIES * 40, perCommit), 0);
        assertThat(run.waited()).isLessThan(0.05);
        assertThat(run.commits()).isLessThan(1.6); // without any wait, up to 1.5
    }

    @Test
    void waits_returnAfterIndependentCallers() {
        run(arrivals(ENTRIES * 40, 30), 0);
        assertThat(run(arrivals(64, 32), COMMIT / 4).requests()).isGreaterThan(60);
    }
}
