// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.log;

import static io.holdfast.server.fixture.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.holdfast.protocol.SessionId;
import io.holdfast.server.fixture.Configs;
import io.holdfast.server.gateway.stream.LeadingGateway;
import io.holdfast.server.metrics.LimitMetrics;
import io.holdfast.server.raft.LogBatch;
import io.holdfast.statemachine.Kernel;
import io.holdfast.statemachine.core.ApplyListener;
import io.holdfast.statemachine.log.LogEntry;
import io.holdfast.statemachine.log.LogItem;
import io.holdfast.statemachine.log.OpenSession;
import io.holdfast.statemachine.store.MemoryStore;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BatcherTest {
    private static final int IN_FLIGHT = 2;
    private static final int MAX_BYTES = 1_000;
    private static final int WORK_BYTES = 100;

    private final BlockingQueue<LogBatch> appended = new LinkedBlockingQueue<>();
    private final Queue<CompletableFuture<Void>> applying = new ArrayDeque<>();
    private final AtomicInteger failures = new AtomicInteger();
    private final Kernel kernel = new Kernel(new MemoryStore());
    private final SimpleMeterRegistry metrics = new SimpleMeterRegistry();
    private final Configs configs = Configs.of("batches", Path.of("unused"), 1);
    private final Leadership leadership =
            new Leadership(configs.node("n1"), new LimitMetrics(metrics), failures::incrementAndGet);
    /** Supplies the batches. No entry is applied, so it receives no results. */
    private final LeadingGateway results = new LeadingGateway(configs);

    private volatile Function<LogBatch, CompletableFuture<Void>> submit = this::append;
    private volatile LongSupplier clock = System::nanoTime;
    private final Batcher batcher =
            new Batcher("batcher-test", IN_FLIGHT, MAX_BYTES, leadership, metrics, () -> clock.getAsLong());

    @BeforeEach
    void start() {
        leadership.leadershipGained(1, kernel, batch -> submit.apply(batch));
        batcher.start(results.gateway.service()::newBatch);
    }

    private synchronized CompletableFuture<Void> append(LogBatch batch) {
        CompletableFuture<Void> applied = new CompletableFuture<>();
        applying.add(applied);
        appended.add(batch);
        return applied;
    }

    private synchronized CompletableFuture<Void> oldest() {
        return applying.remove();
    }

    private void apply() {
        oldest().complete(null);
    }

    private static GatewayRequest work(int number) {
        return work(number, WORK_BYTES);
    }

    private static GatewayRequest work(int number, int bytes) {
        OpenSession open = OpenSession.newBuilder()
                .setClientName(Integer.toString(number))
                .setSecret(ByteString.EMPTY)
                .build();
        return new GatewayRequest.Append(LogItem.newBuilder().setOpen(open).build(), bytes);
    }

    private LogBatch uncommittedBatch() throws InterruptedException {
        LogBatch batch = appended.poll(10, TimeUnit.SECONDS);
        assertThat(batch).as("a batch was appended").isNotNull();
        return batch;
    }

    /** Commits the next batch, and returns its items. */
    private List<Integer> nextBatch() throws InterruptedException {
        LogBatch batch = uncommittedBatch();
        batch.listener().onCommitted();
        return batch.entry().getItemsList().stream()
                .map(item -> Integer.parseInt(item.getOpen().getClientName()))
                .toList();
    }

    private void requireNoBatch() throws InterruptedException {
        assertThat(appended.poll(50, TimeUnit.MILLISECONDS)).isNull();
    }

    private void fillFlights() throws InterruptedException {
        for (int i = 0; i < IN_FLIGHT; i++) {
            batcher.add(work(-1));
            assertThat(nextBatch()).containsExactly(-1);
        }
    }

    @AfterEach
    void close() {
        batcher.close();
        results.close();
    }

    @Test
    void idleBatcher_appendsAtOnce() throws InterruptedException {
        assertThat(batcher.isIdle()).isTrue();

        batcher.add(work(1));

        assertThat(nextBatch()).containsExactly(1);
        assertThat(batcher.isIdle()).isFalse();
        apply();
        eventually("it is idle", Duration.ofSeconds(10), batcher::isIdle);
    }

    @Test
    void batch_staysOpen_untilThePreviousEntryIsCommitted() throws InterruptedException {
        batcher.add(work(1));
        LogBatch first = uncommittedBatch();
        batcher.add(work(2));
        requireNoBatch();
        batcher.add(work(3));

        first.listener().onCommitted();

        assertThat(nextBatch()).containsExactly(2, 3);
    }

    @Test
    void openBatch_ignoresAnOlderEntry_andFollowsAFailedOne() throws InterruptedException {
        batcher.add(work(1));
        commitNextBatch();
        batcher.add(work(2));
        uncommittedBatch();
        batcher.add(work(3));
        apply();
        requireNoBatch();

        oldest().completeExceptionally(new IllegalStateException("not the leader"));

        assertThat(nextBatch()).containsExactly(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"full", "pulse", "slow network"})
    void openBatch_needsNoCommit(String cause) throws InterruptedException {
        batcher.add(work(1));
        uncommittedBatch();
        batcher.add(work(2));

        switch (cause) {
            case "full" -> batcher.add(work(3, MAX_BYTES));
            case "pulse" -> batcher.pulse();
            default -> batcher.adaptTo(TimeUnit.DAYS.toNanos(1));
        }

        assertThat(nextBatch()).containsExactly(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"caller", "full", "pulse", "timeout"})
    void batch_waitsForTheCallerOfTheCommittedEntry(String end) throws InterruptedException {
        clock = () -> 0;
        batcher.add(work(1));
        LogBatch first = uncommittedBatch();
        batcher.add(work(2));
        clock = () -> ReturningCallers.MAX_WAIT_NANOS;
        first.listener().onCommitted();
        batcher.answering(end.equals("caller") ? 1 : 2);
        apply();
        if (!end.equals("timeout")) {
            clock = () -> -TimeUnit.DAYS.toNanos(1); // only a signal ends such a wait
        }
        requireNoBatch();

        switch (end) {
            case "caller" -> batcher.add(work(3));
            case "full" -> batcher.add(work(3, MAX_BYTES));
            case "pulse" -> batcher.pulse();
            default -> clock = () -> 2 * ReturningCallers.MAX_WAIT_NANOS;
        }

        assertThat(nextBatch()).isEqualTo(end.equals("caller") ? List.of(2, 3) : List.of(2));
    }

    @ParameterizedTest
    @ValueSource(strings = {"quorum check", "slow network"})
    void batch_waitsForNoCaller(String cause) throws InterruptedException {
        clock = () -> 0;
        if (cause.equals("slow network")) {
            batcher.adaptTo(TimeUnit.DAYS.toNanos(1));
            batcher.add(work(1));
        } else {
            kernel.apply(1, 1, LogEntry.getDefaultInstance(), ApplyListener.NONE); // until then, a timer may be due
            batcher.add(new GatewayRequest.StateRead(state -> {}));
        }
        LogBatch first = uncommittedBatch();
        clock = () -> ReturningCallers.MAX_WAIT_NANOS;
        first.listener().onCommitted();
        batcher.answering(2);
        apply();
        clock = () -> -TimeUnit.DAYS.toNanos(1); // a wait for the second caller would not end

        batcher.add(work(2));

        assertThat(nextBatch()).containsExactly(2);
    }

    @Test
    void thirdEntryInFlight_waitsUntilItIsFull() throws InterruptedException {
        try (Batcher wide = new Batcher("batcher-wide", 4, MAX_BYTES, leadership, metrics, System::nanoTime)) {
            wide.start(results.gateway.service()::newBatch);
            for (int i = 1; i <= 2; i++) {
                wide.add(work(i));
                assertThat(nextBatch()).containsExactly(i);
            }
            wide.add(work(3));
            assertThat(appended.poll(50, TimeUnit.MILLISECONDS)).isNull();

            wide.add(work(4, MAX_BYTES - WORK_BYTES));

            assertThat(nextBatch()).containsExactly(3, 4);
        }
    }

    @Test
    void thirdEntryInFlight_waits_whileTwoHaveTheWorkOfAllBudgets() throws InterruptedException {
        LogItem open =
                LogItem.newBuilder().setOpen(OpenSession.getDefaultInstance()).build();
        leadership.pace().estimates().learn(open, WorkEstimates.key(open), 2L * EntryPace.MOST_UNITS);
        try (Batcher wide = new Batcher("batcher-wide", 4, MAX_BYTES, leadership, metrics, System::nanoTime)) {
            wide.start(results.gateway.service()::newBatch);
            IntStream.rangeClosed(1, 4).forEach(i -> wide.add(work(i, MAX_BYTES)));
            assertThat(nextBatch()).containsExactly(1);
            assertThat(nextBatch()).containsExactly(2);
            requireNoBatch();

            apply();

            assertThat(nextBatch()).containsExactly(3);
            requireNoBatch();
        }
    }

    @Test
    void thirdEntryInFlight_waits_afterASlowEntry() throws InterruptedException {
        AtomicLong now = new AtomicLong();
        try (Batcher wide = new Batcher("batcher-wide", 4, MAX_BYTES, leadership, metrics, now::get)) {
            wide.start(results.gateway.service()::newBatch);
            wide.add(work(0, MAX_BYTES));
            assertThat(nextBatch()).containsExactly(0);
            now.addAndGet(TimeUnit.SECONDS.toNanos(1));
            apply();
            eventually("it is idle", Duration.ofSeconds(10), wide::isIdle);

            IntStream.rangeClosed(1, 4).forEach(i -> wide.add(work(i, MAX_BYTES)));

            assertThat(nextBatch()).containsExactly(1);
            assertThat(nextBatch()).containsExactly(2);
            requireNoBatch();
        }
    }

    @Test
    void requests_duringAnEntry_formTheNextBatch_inOrder() throws InterruptedException {
        fillFlights();
        for (int i = 0; i < 8; i++) {
            batcher.add(work(i));
        }
        requireNoBatch();
        assertThat(batcher.queuedBytes()).isEqualTo(8 * WORK_BYTES);

        apply();

        assertThat(nextBatch()).containsExactly(0, 1, 2, 3, 4, 5, 6, 7);
        assertThat(batcher.queuedBytes()).isZero();
    }

    @Test
    void batch_endsBeforeItsBytesGoOverTheBound() throws InterruptedException {
        fillFlights();
        for (int i = 0; i < 12; i++) {
            batcher.add(work(i));
        }

        apply();
        assertThat(nextBatch()).hasSize(MAX_BYTES / WORK_BYTES).startsWith(0, 1).endsWith(8, 9);
        apply();
        assertThat(nextBatch()).containsExactly(10, 11);
    }

    @Test
    void requestLargerThanABatch_hasItsOwnEntry() throws InterruptedException {
        fillFlights();
        batcher.add(work(1));
        batcher.add(work(2, 5 * MAX_BYTES));
        batcher.add(work(3));

        apply();
        assertThat(nextBatch()).containsExactly(1);
        apply();
        assertThat(nextBatch()).containsExactly(2);
        apply();
        assertThat(nextBatch()).containsExactly(3);
        assertThat(batcher.queuedBytes()).isZero();
    }

    @Test
    void batch_isLimitedByTheNumberOfRequests() throws InterruptedException {
        fillFlights();
        IntStream.range(0, 1_025).forEach(i -> batcher.add(work(i, 0)));

        apply();
        assertThat(nextBatch()).hasSize(1_024);
        apply();
        assertThat(nextBatch()).containsExactly(1_024);
    }

    @Test
    void noMoreEntries_areInFlight_thanAllowed() throws InterruptedException {
        fillFlights();
        batcher.add(work(1));
        requireNoBatch();

        apply();
        assertThat(nextBatch()).containsExactly(1);
        batcher.add(work(2));
        requireNoBatch();
    }

    private static GatewayRequest.CommitCallback confirmation(AtomicInteger confirmed) {
        return new GatewayRequest.CommitCallback(confirmed::incrementAndGet);
    }

    private void commitNextBatch() throws InterruptedException {
        uncommittedBatch().listener().onCommitted();
    }

    @Test
    void confirmation_waitsForAPulse() throws InterruptedException {
        AtomicInteger confirmed = new AtomicInteger();
        batcher.addLazily(confirmation(confirmed));
        requireNoBatch();
        assertThat(batcher.isWaiting()).isTrue();
        assertThat(batcher.isIdle()).isTrue();

        batcher.pulse();

        commitNextBatch();
        assertThat(confirmed).hasValue(1);
        assertThat(batcher.isWaiting()).isFalse();
    }

    @Test
    void lazyRequest_isPartOfTheNextEntry_inItsPlace() throws InterruptedException {
        batcher.addLazily((GatewayRequest.Append) work(1));
        requireNoBatch();
        assertThat(batcher.isWaiting()).isTrue();

        batcher.add(work(2));

        assertThat(nextBatch()).containsExactly(1, 2);
        assertThat(batcher.isWaiting()).isFalse();
    }

    @Test
    void confirmation_goesWithOtherWork() throws InterruptedException {
        AtomicInteger confirmed = new AtomicInteger();
        batcher.addLazily(confirmation(confirmed));
        batcher.add(work(2));

        commitNextBatch();
        assertThat(confirmed).hasValue(1);
    }

    @Test
    void confirmation_thatCameWhileAllWasInFlight_doesNotWakeTheBatcher() throws InterruptedException {
        fillFlights();
        batcher.addLazily(confirmation(new AtomicInteger()));

        apply();

        requireNoBatch();
    }

    @Test
    void skip_isInEachEntryWhileItemsAreLeft_andInNoOther() throws InterruptedException {
        batcher.skipBacklog(new SessionId(7));
        batcher.entryApplied(true, true);
        assertThat(skippedByNextBatch()).isEmpty();

        batcher.skipBacklog(new SessionId(8));
        for (int i = 0; i < 2; i++) {
            batcher.entryApplied(true, true);
            assertThat(skippedByNextBatch()).containsExactly(8L);
        }
        batcher.entryApplied(false, false);
        batcher.entryApplied(true, true);
        assertThat(skippedByNextBatch()).isEmpty();
    }

    private List<Long> skippedByNextBatch() throws InterruptedException {
        LogBatch next = appended.poll(30, TimeUnit.SECONDS);
        assertThat(next).isNotNull();
        apply();
        return next.entry().getSkippedSessionsList();
    }

    @Test
    void items_areHeld_whileEarlierOnesAreLeft_andConfirmationsAreNot() throws InterruptedException {
        AtomicInteger confirmed = new AtomicInteger();
        batcher.entryApplied(true, true);
        assertThat(nextBatch()).as("an entry to go on with").isEmpty();
        batcher.add(work(1));
        batcher.addLazily(confirmation(confirmed));
        requireNoBatch();
        batcher.pulse();

        commitNextBatch();
        assertThat(confirmed).hasValue(1);
        apply();
        apply();
        requireNoBatch();

        batcher.entryApplied(false, false);
        assertThat(nextBatch()).containsExactly(1);
    }

    @Test
    void entry_thatIsUnfinished_isFollowedByAnother() throws InterruptedException {
        batcher.entryApplied(false, true);

        assertThat(nextBatch()).isEmpty();
    }

    @Test
    void pulse_appendsAnEmptyEntry() throws InterruptedException {
        batcher.pulse();

        assertThat(nextBatch()).isEmpty();
    }

    @Test
    void pulse_whileAllIsInFlight_isNotLost_andNotDoubled() throws InterruptedException {
        fillFlights();
        batcher.pulse();
        batcher.pulse();

        apply();

        assertThat(nextBatch()).isEmpty();
        apply();
        requireNoBatch();
    }

    @Test
    void failedAppend_endsTheStreams_andTheBatcherContinues() throws InterruptedException {
        fillFlights();

        oldest().completeExceptionally(new IllegalStateException("not the leader"));

        assertThat(failures).hasValue(1);
        batcher.add(work(1));
        assertThat(nextBatch()).containsExactly(1);
    }

    @Test
    void exceptionInAppend_endsTheStreams_andTheBatcherContinues() throws InterruptedException {
        submit = batch -> {
            submit = this::append;
            throw new IllegalArgumentException("a fault");
        };
        batcher.add(work(1));
        io.holdfast.server.fixture.Eventually.eventually(
                "the failure is reported", java.time.Duration.ofSeconds(10), () -> failures.get() == 1);

        batcher.add(work(2));

        assertThat(nextBatch()).containsExactly(2);
    }

    @Test
    void clear_dropsWaitingRequests() throws InterruptedException {
        fillFlights();
        batcher.add(work(1));
        batcher.add(work(2));

        batcher.clear();
        apply();
        requireNoBatch();
        batcher.add(work(3));

        assertThat(nextBatch()).containsExactly(3);
        assertThat(batcher.queuedBytes()).isZero();
    }

    @Test
    void requestsOnANodeThatDoesNotLead_areDropped() throws InterruptedException {
        leadership.leadershipLost(1);
        batcher.add(work(1));
        io.holdfast.server.fixture.Eventually.eventually(
                "the work is forgotten", java.time.Duration.ofSeconds(10), batcher::isIdle);
        assertThat(batcher.queuedBytes()).isZero();

        leadership.leadershipGained(2, kernel, batch -> submit.apply(batch));
        batcher.add(work(2));

        assertThat(nextBatch()).containsExactly(2);
    }

    @Test
    void requestsOfManyThreads_keepTheOrderOfEachThread() throws InterruptedException {
        int threads = 4;
        int each = 5_000;
        submit = batch -> {
            appended.add(batch);
            return CompletableFuture.completedFuture(null);
        };
        List<Thread> adding = IntStream.range(0, threads)
                .mapToObj(thread -> new Thread(() -> {
                    for (int i = 0; i < each; i++) {
                        batcher.add(work(thread * each + i, 1));
                    }
                }))
                .toList();
        adding.forEach(Thread::start);

        List<List<Integer>> seen = new ArrayList<>();
        IntStream.range(0, threads).forEach(thread -> seen.add(new ArrayList<>()));
        for (int count = 0; count < threads * each; ) {
            List<Integer> batch = nextBatch();
            batch.forEach(number -> seen.get(number / each).add(number));
            count += batch.size();
        }

        for (int thread = 0; thread < threads; thread++) {
            assertThat(seen.get(thread))
                    .isEqualTo(IntStream.range(thread * each, (thread + 1) * each)
                            .boxed()
                            .toList());
        }
        for (Thread thread : adding) {
            thread.join();
        }
    }

    @Test
    void slowNetwork_getsTwiceAsManySmallEntries_eachAfterTheSpacing() throws InterruptedException {
        batcher.adaptTo(TimeUnit.DAYS.toNanos(1));
        fillFlights();
        batcher.add(work(1, 1));
        requireNoBatch();

        batcher.adaptTo(TimeUnit.MILLISECONDS.toNanos(60));
        assertThat(nextBatch()).containsExactly(1);
        batcher.add(work(2, 1));
        assertThat(nextBatch()).containsExactly(2);
        batcher.add(work(3, 1));
        requireNoBatch();

        batcher.add(work(4, MAX_BYTES / 2));
        apply();
        requireNoBatch();
    }
}
