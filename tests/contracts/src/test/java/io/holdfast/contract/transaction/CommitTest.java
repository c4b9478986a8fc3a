// SPDX-License-Identifier: Apache-2.0
package io.holdfast.contract.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.dict.DictSteps;
import io.holdfast.client.dict.SharedDict;
import io.holdfast.client.errors.DecodingException;
import io.holdfast.client.errors.StaleTokenException;
import io.holdfast.client.errors.TransactionConflictException;
import io.holdfast.client.errors.WouldWaitException;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.object.Guard;
import io.holdfast.client.queue.QueueOptions;
import io.holdfast.client.queue.SharedQueue;
import io.holdfast.client.step.Precondition;
import io.holdfast.client.step.Read;
import io.holdfast.client.step.Step;
import io.holdfast.client.transaction.Attempt;
import io.holdfast.client.transaction.Transaction;
import io.holdfast.client.transaction.TransactionResult;
import io.holdfast.contract.OtherThread;
import io.holdfast.contract.SharedCluster;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests conditions, branches, refusals, guards and optimistic attempts. */
class CommitTest {
    @RegisterExtension
    static final SharedCluster shared = new SharedCluster();

    private final HoldfastClient client = shared.client();
    private final SharedDict<String, Long> dict = client.dict(shared.name(), String.class, Long.class);
    private final SharedDict<String, Long> ofOther = shared.other().dict(dict.name(), String.class, Long.class);
    private final DictSteps<String, Long> steps = dict.step();

    private boolean isTrue(Precondition... conditions) {
        return client.transaction().when(conditions).commit().succeeded();
    }

    @Test
    void conditions_compareValuesSizesAndAbsence() {
        dict.put("k", 5L);
        Read<Long> five = steps.get("k");
        Read<Long> absent = steps.get("absent");

        assertThat(isTrue(
                        five.isPresent(),
                        five.isEqualTo(5L),
                        five.isNotEqualTo(6L),
                        five.isLessThan(6L),
                        five.isAtMost(5L),
                        five.isGreaterThan(4L),
                        five.isAtLeast(5L),
                        absent.isAbsent(),
                        absent.isEqualTo(null),
                        steps.size().isEqualTo(1L),
                        steps.containsKey("k").isEqualTo(true)))
                .isTrue();
        assertThat(List.of(
                        five.isAbsent(),
                        five.isEqualTo(6L),
                        five.isNotEqualTo(5L),
                        five.isLessThan(5L),
                        five.isAtMost(4L),
                        five.isGreaterThan(5L),
                        five.isAtLeast(6L),
                        absent.isPresent(),
                        absent.isAtMost(0L)))
                .noneMatch(condition -> isTrue(five.isPresent(), condition));
    }

    @Test
    void revisionOfAnEntry_changesWithEachWrite() {
        long written = client.transaction().then(steps.put("k", 1L)).commit().revision();

        assertThat(isTrue(
                        steps.revision("k").isEqualTo(written),
                        steps.revision("absent").isAbsent()))
                .isTrue();
        ofOther.put("k", 1L);
        assertThat(isTrue(steps.revision("k").isGreaterThan(written))).isTrue();
    }

    @Test
    void otherwise_runsIfAConditionIsFalse_andOnlyItsResultsExist() {
        Step<Long> claim = steps.put("seat", 1L);
        Read<Long> holder = steps.get("seat");
        Transaction booking =
                client.transaction().when(holder.isAbsent()).then(claim).otherwise(holder, steps.put("late", 1L));

        TransactionResult first = booking.commit();
        assertThat(ofOther.copy()).isEqualTo(Map.of("seat", 1L));
        TransactionResult second = booking.commitAsync().join();

        assertThat(first.succeeded()).isTrue();
        assertThat(first.get(claim)).isNull();
        assertThat(second.succeeded()).isFalse();
        assertThat(second.get(holder)).isEqualTo(1L);
        assertThat(second.revision()).isGreaterThan(first.revision());
        assertThatThrownBy(() -> second.get(claim)).isInstanceOf(IllegalArgumentException.class);
        assertThat(ofOther.copy()).isEqualTo(Map.of("seat", 1L, "late", 1L));
    }

    @Test
    void refusedStep_changesNothing_andIsNamed() {
        SharedQueue<String> queue = client.queue(shared.name(), String.class, QueueOptions.DEFAULT.maxsize(1));
        Step<String> pop = client.list(shared.name(), String.class).step().pop(0);
        Transaction overfilling = client.transaction()
                .then(steps.put("k", 1L), queue.step().put("a"), queue.step().put("b"));

        assertThatThrownBy(client.transaction().then(steps.put("k", 1L), pop)::commit)
                .isInstanceOf(IndexOutOfBoundsException.class)
                .hasMessageContaining("Step 2");
        assertThatThrownBy(overfilling::commit)
                .isInstanceOf(WouldWaitException.class)
                .hasMessageContaining("Step 3");
        assertThatThrownBy(overfilling.commitAsync()::join).hasCauseInstanceOf(WouldWaitException.class);

        assertThat(ofOther.size()).isZero();
        assertThat(queue.size()).isZero();
    }

    @Test
    void staleToken_refusesAGuardedTransactionOrStep_andIsAFalseCondition() throws Exception {
        LockHandle held = client.lock(shared.name()).acquire();
        Guard guard = held.guard();
        Step<Long> put = steps.put("k", 1L);
        List<Transaction> guarded = List.of(
                client.transaction().guardedBy(held).then(put),
                client.transaction().guardedBy(guard).then(put),
                client.transaction().then(put, dict.guardedBy(held).step().put("k", 2L)));
        Transaction conditional = client.transaction().whenHeld(guard).then(put);
        assertThat(guarded).allMatch(transaction -> transaction.commit().succeeded());
        assertThat(conditional.commit().succeeded()).isTrue();
        dict.clear();

        held.release();

        guarded.forEach(each -> assertThatThrownBy(each::commit).isInstanceOf(StaleTokenException.class));
        assertThat(conditional.commit().succeeded()).isFalse();
        assertThat(dict.size()).isZero();
    }

    @Test
    void undecodableResult_hidesNoOther() {
        client.dict(dict.name(), String.class, String.class).put("bad", "text");
        Read<Long> bad = steps.get("bad");
        Read<Long> size = steps.size();

        TransactionResult result = client.transaction().then(bad, size).commit();

        assertThatThrownBy(() -> result.get(bad)).isInstanceOf(DecodingException.class);
        assertThat(result.get(size)).isEqualTo(1L);
    }

    @Test
    void wrongUse_isRefused() {
        Read<Long> foreign = ofOther.step().size();
        Attempt over = client.transact(attempt -> attempt);

        assertThatThrownBy(() -> client.transaction().then(foreign)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> isTrue(foreign.isEqualTo(0L))).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(client.transaction().then(Collections.nCopies(129, steps.put("k", 1L)))::commit)
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("transaction-steps");
        assertThatThrownBy(() -> over.then(steps.clear())).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void transact_losesNoUpdate_underContention() throws Exception {
        dict.update(Map.of("from", 100L, "to", 0L));

        try (OtherThread<Void> rival = OtherThread.runs(() -> {
            for (int i = 0; i < 15; i++) {
                shared.other()
                        .transactAsync(attempt -> transfer(attempt, ofOther.step()))
                        .join();
            }
        })) {
            for (int i = 0; i < 15; i++) {
                long total = client.transact(attempt -> transfer(attempt, steps));
                assertThat(total).isEqualTo(100);
            }
            rival.result();
        }

        assertThat(dict.copy()).isEqualTo(Map.of("from", 70L, "to", 30L));
    }

    /** Moves one unit, and returns the total that it has seen. */
    private static long transfer(Attempt attempt, DictSteps<String, Long> accounts) {
        List<Long> old = attempt.readAll(List.of(accounts.get("from"), accounts.get("to")));
        attempt.then(accounts.put("from", old.get(0) - 1), accounts.put("to", old.get(1) + 1));
        return old.get(0) + old.get(1);
    }

    @Test
    void transact_givesUp_afterItsAttempts() {
        AtomicInteger runs = new AtomicInteger();

        assertThatThrownBy(() -> client.transact(3, attempt -> {
                    attempt.read(steps.get("k"));
                    ofOther.put("k", 1L); // from the second attempt on, only the revision changes
                    attempt.then(steps.put("result", 1L));
                    return runs.incrementAndGet();
                }))
                .isInstanceOf(TransactionConflictException.class);

        assertThat(runs).hasValue(3);
        assertThat(dict.keySet()).containsExactly("k");
    }

    @Test
    void exceptionOfAnAttempt_countsOnlyIfItsReadsAreCurrent() {
        AtomicInteger runs = new AtomicInteger();

        assertThatThrownBy(() -> client.transact(attempt -> {
                    attempt.read(steps.get("k"));
                    attempt.then(steps.put("result", 1L));
                    ofOther.putIfAbsent("k", 1L);
                    throw new ArithmeticException("run " + runs.incrementAndGet());
                }))
                .hasMessage("run 2");

        assertThat(dict.keySet()).containsExactly("k");
    }
}
