// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.dict.SharedDict;
import io.holdfast.client.errors.StaleTokenException;
import io.holdfast.client.errors.WouldWaitException;
import io.holdfast.client.lock.LockGroup;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.lock.SharedLock;
import io.holdfast.client.object.Guard;
import io.holdfast.client.semaphore.SharedSemaphore;
import io.holdfast.client.step.Precondition;
import io.holdfast.client.step.Read;
import io.holdfast.client.step.Step;
import io.holdfast.client.transaction.Transaction;
import io.holdfast.client.transaction.TransactionResult;
import io.holdfast.client.value.SharedValue;
import io.holdfast.client.value.Typecode;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Conditions, branches and refusals of transactions, and locks that one transaction acquires. */
final class TransactionScript implements Script {

    @Override
    public void run(Trial trial) {
        SharedValue<Long> value = trial.create(client -> client.newValue(Typecode.INT64, 5L));
        SharedDict<Long, Long> dict = trial.create(client -> client.newDict(Long.class, Long.class));
        Guard stale = trial.staleGuard();
        comparisons(trial, value.step().get());
        branches(trial, value, dict, stale);
        refusals(trial, value, stale);
        revisions(trial, dict);
        severalLocks(trial);
    }

    private static void comparisons(Trial trial, Read<Long> five) {
        for (long operand : List.of(4L, 5L, 6L)) {
            trial.expect(
                    "compare with " + operand,
                    List.of(operand == 5, operand != 5, operand > 5, operand >= 5, operand < 5, operand <= 5),
                    () -> Stream.of(
                                    five.isEqualTo(operand),
                                    five.isNotEqualTo(operand),
                                    five.isLessThan(operand),
                                    five.isAtMost(operand),
                                    five.isGreaterThan(operand),
                                    five.isAtLeast(operand))
                            .map(condition -> isTrue(trial, condition))
                            .toList());
        }
    }

    private static void branches(Trial trial, SharedValue<Long> value, SharedDict<Long, Long> dict, Guard stale) {
        Step<Long> add = value.step().addAndGet(1L);
        Read<Long> size = dict.step().size();
        Transaction once = begin(trial)
                .when(dict.step().get(1L).isAbsent())
                .then(dict.step().put(1L, 1L).withoutResult(), add, size)
                .otherwise(dict.step().put(2L, 1L).withoutResult(), add, size);
        for (String expected : List.of("true 6 1", "false 7 2")) {
            trial.expect("commit", expected, () -> {
                TransactionResult result = once.commit();
                return result.succeeded() + " " + result.get(add) + " " + result.get(size);
            });
        }
        trial.expect(
                "test a stale token",
                "false 7",
                () -> begin(trial).whenHeld(stale).then(add).commit().succeeded() + " " + value.get());
    }

    private static void refusals(Trial trial, SharedValue<Long> value, Guard stale) {
        SharedSemaphore empty = trial.create(client -> client.newSemaphore(0));
        Step<?> reset = value.step().set(0L);
        trial.refuses(
                "commit with a stale guard",
                StaleTokenException.class,
                () -> begin(trial).guardedBy(stale).then(reset).commit());
        trial.refuses(
                "step with a stale guard",
                StaleTokenException.class,
                () -> begin(trial)
                        .then(reset, value.guardedBy(stale).step().set(1L))
                        .commit());
        trial.refuses(
                "step that would wait",
                WouldWaitException.class,
                () -> begin(trial).then(reset, empty.step().acquire(1)).commit());
        trial.expect("get after the refusals", 7, value::get);
    }

    private static void revisions(Trial trial, SharedDict<Long, Long> dict) {
        long written = trial.get(
                "put", () -> begin(trial).then(dict.step().put(1L, 2L)).commit().revision());
        Precondition isUnchanged = dict.step().revision(1L).isEqualTo(written);
        trial.expect("compare a revision", true, () -> isTrue(trial, isUnchanged));
        trial.expect("put an equal value", () -> dict.put(1L, 2L), false, () -> isTrue(trial, isUnchanged));
        HoldfastClient client = trial.client();
        trial.expect(
                "transact",
                () -> client.transact(attempt -> {
                    long size = attempt.read(dict.step().size());
                    dict.putIfAbsent(3L, 1L); // ends the first attempt
                    attempt.then(dict.step().put(1L, size));
                    return size;
                }),
                3,
                () -> dict.get(1L));
    }

    private static void severalLocks(Trial trial) {
        HoldfastClient client = trial.client();
        SharedLock first = trial.create(HoldfastClient::newLock);
        SharedLock second = trial.create(HoldfastClient::newLock);
        List<SharedLock> both = List.of(first, second);
        Trial.Call locked = () -> first.isLocked() + " " + second.isLocked();
        LockHandle held = trial.get("acquire", second::acquire);
        trial.expect(
                "try all while one is held", "null false true", () -> client.tryLockAll(both) + " " + locked.get());
        trial.expect(
                "release as a step", () -> begin(trial).then(held.releaseStep()).commit(), "false false", locked);
        LockGroup group = trial.get("try all", () -> Objects.requireNonNull(client.tryLockAll(both)));
        trial.expect("hold all", "true true", locked);
        trial.expect("release all", group::release, "false false", locked);
    }

    private static boolean isTrue(Trial trial, Precondition condition) {
        return begin(trial).when(condition).commit().succeeded();
    }

    private static Transaction begin(Trial trial) {
        return trial.client().transaction();
    }
}
