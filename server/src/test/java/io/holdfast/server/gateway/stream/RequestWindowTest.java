// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.stream;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.holdfast.protocol.v1.Acknowledge;
import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.DictCommand;
import io.holdfast.protocol.v1.DictPut;
import io.holdfast.protocol.v1.DictRemove;
import io.holdfast.protocol.v1.LockCommand;
import io.holdfast.protocol.v1.NamesQuery;
import io.holdfast.protocol.v1.Outcome;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.Request;
import io.holdfast.protocol.v1.Result;
import io.holdfast.protocol.v1.Value;
import io.holdfast.protocol.v1.ValueCommand;
import io.holdfast.protocol.v1.ValueSet;
import io.holdfast.server.gateway.admission.ResultSizes;
import io.holdfast.server.gateway.log.FairQueue;
import io.holdfast.server.gateway.log.WindowShare;
import io.holdfast.statemachine.access.Call;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Tests the number of requests of a stream that are forwarded at the same time. */
class RequestWindowTest {
    private static final int MIB = 1 << 20;

    private final RequestWindow.Totals totals = new RequestWindow.Totals(64 * MIB);
    private final AtomicLong all = totals.waiting();
    private final List<Long> forwarded = new ArrayList<>();
    private final Deque<WindowShare> shares = new ArrayDeque<>();
    private final List<Long> acknowledged = new ArrayList<>();
    private boolean hasRoom = true;
    private boolean isValid;
    private long unsent;
    private RuntimeException fault;
    private final List<RuntimeException> faults = new ArrayList<>();
    private final ResultSizes sizes = new ResultSizes();
    private final RequestWindow intake = new RequestWindow(new Recorder(), sizes, totals);

    private class Recorder implements RequestWindow.Target {
        @Override
        public void forward(Request request, Call<?, ?> call, int bytes, WindowShare share) {
            if (fault != null) {
                throw fault;
            }
            forwarded.add(request.getQuery().getId());
            shares.add(share);
            acknowledged.addAll(request.getAcknowledge().getSequencesList());
        }

        @Override
        public void closeSession(WindowShare share) {
            forwarded.add(-1L);
        }

        @Override
        public boolean endForResend() {
            return true;
        }

        @Override
        public boolean hasRoom() {
            return hasRoom;
        }

        @Override
        public long unsentBytes() {
            return unsent;
        }

        @Override
        public long user() {
            return 0;
        }

        @Override
        public boolean isValid() {
            return isValid;
        }

        @Override
        public void failed(RuntimeException failure) {
            faults.add(failure);
        }
    }

    @Test
    void actionAfterClose_followsTheRequestThatIsBeingForwarded() {
        RequestWindow[] window = new RequestWindow[1];
        window[0] = new RequestWindow(
                new Recorder() {
                    @Override
                    public void forward(Request request, Call<?, ?> call, int bytes, WindowShare share) {
                        window[0].closeThen(() -> forwarded.add(0L));
                        super.forward(request, call, bytes, share);
                    }
                },
                sizes,
                totals);
        window[0].add(query(1));
        window[0].add(query(2));

        window[0].pump();

        assertThat(forwarded).containsExactly(1L, 0L);
    }

    private static Request query(long id) {
        return Request.newBuilder()
                .setQuery(Query.newBuilder().setId(id).setNames(NamesQuery.getDefaultInstance()))
                .build();
    }

    private static Request large() {
        Value value =
                Value.newBuilder().setBinary(ByteString.copyFrom(new byte[MIB])).build();
        return Request.newBuilder()
                .setCommand(Command.newBuilder()
                        .setValue(ValueCommand.newBuilder()
                                .setSet(ValueSet.newBuilder().setValue(value))))
                .build();
    }

    /** Makes the estimates follow results of that size for such requests. */
    private void learn(Request like, int bytes) {
        for (int i = 0; i < 100; i++) {
            sizes.forwarded(like, RequestWindow.describe(like));
            sizes.learn(resultOf(like), bytes);
        }
    }

    private static Result resultOf(Request request) {
        return request.hasQuery()
                ? Result.newBuilder()
                        .setId(request.getQuery().getId())
                        .setAnswer(Answer.getDefaultInstance())
                        .build()
                : Result.newBuilder()
                        .setId(request.getCommand().getSequence())
                        .setOutcome(Outcome.getDefaultInstance())
                        .build();
    }

    private void answerAll(int bytes) {
        for (long id = 1; !shares.isEmpty(); id++) {
            sizes.learn(resultOf(query(id)), bytes);
            shares.poll().release();
        }
    }

    private void ask(int count) {
        for (int i = 1; i <= count; i++) {
            intake.add(query(i));
        }
        intake.pump();
    }

    @Test
    void estimateOfAnAnswer_countsThePartsOfItsValues() {
        Result.Builder nested = resultOf(query(1)).toBuilder();
        nested.getAnswerBuilder()
                .getValueBuilder()
                .getValueBuilder()
                .getListBuilder()
                .addAllElements(Collections.nCopies(60_000, Value.getDefaultInstance()));

        sizes.forwarded(query(1), RequestWindow.describe(query(1)));
        sizes.learn(nested.build(), nested.build().getSerializedSize());

        assertThat(sizes.estimate(query(2), RequestWindow.describe(query(2)))).isGreaterThan(2 * MIB);
    }

    @Test
    void fewRequests_goFirst_andAllOnceTheirResultsProveSmall() {
        ask(100);
        assertThat(forwarded).hasSize(7); // 512 KiB each, before any result is known
        answerAll(40);
        assertThat(forwarded).hasSize(100).isSorted();
        assertThat(all).hasValue(0);

        ask(10_000);
        assertThat(forwarded).as("results are known to be small").hasSize(10_100);
    }

    @Test
    void requestsWithLargeResults_waitUntilTheClientReads() {
        learn(query(1), MIB);
        ask(10);
        assertThat(forwarded).hasSize(3);
        unsent = 3 * MIB;
        new ArrayList<>(shares).forEach(WindowShare::release);
        assertThat(forwarded).as("one more, alone").hasSize(4);
        shares.getLast().release();
        unsent = 4 * MIB;
        intake.pump();
        assertThat(forwarded).hasSize(5);
        shares.getLast().release();
        assertThat(forwarded).as("not while the client reads nothing").hasSize(5);
        unsent = 0;
        intake.pump();
        assertThat(forwarded).hasSize(8);
    }

    @Test
    void windowsOfManyStreams_fitIntoTheLimitOfTheNode_andEachContinues() {
        learn(query(1), 200_000);
        for (int stream = 0; stream < 100; stream++) {
            RequestWindow window = new RequestWindow(new Recorder(), sizes, totals);
            int before = forwarded.size();
            LongStream.range(0, 100).forEach(id -> window.add(query(id)));
            window.pump();
            assertThat(forwarded).hasSizeGreaterThan(before);
        }
        assertThat(200_000L * forwarded.size()).isBetween(32L * MIB, totals.unsentLimit());

        answerAll(200_000);
        assertThat(forwarded).hasSize(100 * 100);
        assertThat(totals.expected()).hasValue(0);
    }

    @Test
    void crowdedNode_holdsBackSmallResults_onlyWhileTheirClientIsBehind() {
        learn(query(1), 500);
        totals.unsent().set(40 * MIB);
        unsent = MIB;
        ask(2_000);
        assertThat(forwarded).isEmpty();

        unsent = 0;
        intake.pump();
        assertThat(forwarded).hasSize(2_000);
    }

    @Test
    void closed_leavesItsRoomForResultsToOthers_whetherItsSharesAreReleasedOrNot() {
        ask(7);
        assertThat(totals.expected()).hasPositiveValue();
        intake.close();
        assertThat(totals.expected()).hasValue(0);
        shares.poll().release();
        assertThat(totals.expected()).hasValue(0);
    }

    @Test
    void request_thatIsTooLargeForTheWindow_goesAlone() {
        learn(query(1), 10 * MIB);
        ask(2);
        assertThat(forwarded).containsExactly(1L);
        shares.poll().release();
        assertThat(forwarded).containsExactly(1L, 2L);
    }

    @Test
    void requests_countWithTheirOwnSizeToo() {
        learn(large(), 10);
        for (int i = 0; i < 10; i++) {
            intake.add(large());
        }
        intake.pump();
        assertThat(forwarded).hasSize(3);
        assertThat(intake.waitingBytes()).isGreaterThan(7L * MIB).isEqualTo(all.get());
    }

    @Test
    void command_thatWaitsForALock_doesNotUseTheWindow() {
        ask(14);
        new ArrayList<>(shares).forEach(WindowShare::release); // the entry was applied, and none has a result
        assertThat(forwarded).hasSize(14);
    }

    @Test
    void end_staysBehindTheRequestsBeforeIt() {
        ask(10);
        intake.closeSession();
        assertThat(forwarded).doesNotContain(-1L);
        new ArrayList<>(shares).forEach(WindowShare::release);
        assertThat(forwarded).hasSize(11).endsWith(10L, -1L);
    }

    @Test
    void closed_dropsWhatWaits_andWhatComesLater() {
        ask(100);
        int before = forwarded.size();
        intake.close();
        ask(10);
        assertThat(forwarded).hasSize(before);
        assertThat(all).hasValue(0);
        assertThat(intake.isEmpty()).isTrue();
    }

    @Test
    void revocation_beginsWithTheEndOfTheStream_andIsFinal() {
        assertThat(intake.isRevoked()).isFalse();
        intake.close();
        assertThat(intake.isRevoked()).isTrue();
        isValid = true;
        assertThat(intake.isRevoked()).as("a later command would follow a gap").isTrue();
    }

    @Test
    void closed_forwardsTheAcknowledgementsOfWhatItDrops() {
        unsent = 4 * MIB;
        List<Long> many = LongStream.rangeClosed(1, 1_500).boxed().toList();
        intake.add(Request.newBuilder()
                .setCommand(Command.newBuilder().setSequence(2_000).addAllAcknowledged(many))
                .build());
        intake.add(query(7));
        intake.add(Request.newBuilder()
                .setAcknowledge(Acknowledge.newBuilder().addSequences(1_501))
                .build());
        intake.closeSession();

        intake.close();

        assertThat(forwarded).as("two requests that only acknowledge").containsExactly(0L, 0L);
        assertThat(acknowledged)
                .isEqualTo(LongStream.rangeClosed(1, 1_501).boxed().toList());
    }

    @Test
    void sessionWithItsShareOfTheQueue_continuesAsItsRequestsAreApplied() {
        learn(query(1), 10);
        hasRoom = false;
        ask(100);
        assertThat(forwarded).hasSize(FairQueue.SHORT_LANE);

        shares.poll().release();
        assertThat(forwarded).hasSize(FairQueue.SHORT_LANE + 1);

        hasRoom = true;
        shares.poll().release();
        assertThat(forwarded).hasSize(100).isSorted();
    }

    private static Request dict(DictCommand.Builder command, long sequence) {
        return Request.newBuilder()
                .setCommand(Command.newBuilder().setSequence(sequence).setDict(command.setObject(7)))
                .build();
    }

    @Test
    void removes_areNotEstimatedByPuts_orTheyWouldAllGoAtOnce() {
        for (int i = 1; i <= 1_000; i++) {
            Request put = dict(DictCommand.newBuilder().setPut(DictPut.getDefaultInstance()), i);
            sizes.forwarded(put, RequestWindow.describe(put));
            sizes.learn(resultOf(put), 20);
        }
        for (int i = 1_001; i <= 1_500; i++) {
            intake.add(dict(DictCommand.newBuilder().setRemove(DictRemove.getDefaultInstance()), i));
        }
        intake.pump();
        assertThat(forwarded).hasSize(7);
        for (int i = 1_001; i <= 1_007; i++) {
            Request removed = dict(DictCommand.newBuilder(), i);
            sizes.learn(resultOf(removed), MIB);
        }
        new ArrayList<>(shares).forEach(WindowShare::release);
        assertThat(forwarded).as("4 MiB at once").hasSizeLessThan(7 + 5);
    }

    @Test
    void locks_haveSmallResults_andAreNotHeldBack() {
        for (int i = 0; i < 4_000; i++) {
            intake.add(Request.newBuilder()
                    .setCommand(Command.newBuilder().setLock(LockCommand.getDefaultInstance()))
                    .build());
        }
        intake.pump();
        assertThat(forwarded).hasSize(4_000);
    }

    @Test
    void fault_isReported_andDoesNotBlockTheNextRequests() {
        fault = new IllegalStateException("a fault");
        ask(1);
        assertThat(faults).containsExactly(fault);
        fault = null;
        ask(1);
        assertThat(forwarded).hasSize(1);
    }

    @Test
    void manyThreads_forwardEachRequestOnce() throws InterruptedException {
        AtomicInteger count = new AtomicInteger();
        CountDownLatch all = new CountDownLatch(4_000);
        hasRoom = false;
        RequestWindow shared = new RequestWindow(
                new Recorder() {
                    @Override
                    public void forward(Request request, Call<?, ?> call, int bytes, WindowShare share) {
                        count.incrementAndGet();
                        all.countDown();
                        new Thread(share::release).start();
                    }
                },
                new ResultSizes(),
                totals);
        for (int i = 0; i < 4_000; i++) {
            shared.add(query(i));
            shared.pump();
        }
        all.await();
        assertThat(count).hasValue(4_000);
        assertThat(shared.isEmpty()).isTrue();
        assertThat(faults).isEmpty();
    }
}
