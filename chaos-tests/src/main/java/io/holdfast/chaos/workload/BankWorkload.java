// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.errors.WouldWaitException;
import io.holdfast.client.semaphore.SharedSemaphore;
import io.holdfast.client.step.Read;
import io.holdfast.client.step.Step;
import io.holdfast.client.transaction.Transaction;
import io.holdfast.client.transaction.TransactionResult;
import io.holdfast.client.value.SharedValue;
import io.holdfast.client.value.Typecode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Moves money between the accounts of one bank. {@code SerializableChecker} describes the arguments and results. */
final class BankWorkload implements Workload {
    static final int ACCOUNTS = 3;

    /** Amount by which an account may be overdrawn. It is low, so that many conditions are false. */
    static final int CREDIT = 5;

    /**
     * @param values the number of transfers, and then the accounts
     * @param empty has no permit, so a step that acquires one is refused
     */
    private record Bank(List<SharedValue<Long>> values, SharedSemaphore empty) {
        static Bank open(HoldfastClient client, String name) {
            return new Bank(
                    IntStream.rangeClosed(0, ACCOUNTS)
                            .mapToObj(index -> client.value(name + "/" + index, Typecode.INT64, 0L))
                            .toList(),
                    client.semaphore(name + "/empty", 0));
        }

        Step<?> add(int index, long amount) {
            return values.get(index).step().addAndGet(amount).withoutResult();
        }

        /** Commits a transaction that ends with reads of all values. Returns no result if a step would wait. */
        Optional<List<Long>> commit(Transaction transaction) {
            List<Read<Long>> reads =
                    values.stream().map(value -> value.step().get()).toList();
            reads.forEach(read -> transaction.then(read).otherwise(read));
            try {
                TransactionResult result = transaction.commit();
                List<Long> numbers = new ArrayList<>(List.of(result.revision(), result.succeeded() ? 1L : 0L));
                reads.forEach(read -> numbers.add(result.get(read)));
                return Optional.of(numbers);
            } catch (WouldWaitException e) {
                return Optional.empty();
            }
        }
    }

    private final OpenObjects<Bank> banks = new OpenObjects<>(Bank::open);

    @Override
    public String description() {
        return "Transfers money between accounts with conditional transactions, and reads all accounts at once.";
    }

    @Override
    public List<String> essentialCalls() {
        return List.of("transfer", "read");
    }

    @Override
    public void step(Worker worker) {
        if (worker.oneIn(4)) {
            audit(worker);
        } else {
            transfer(worker);
        }
    }

    private void transfer(Worker worker) {
        Recorded<Bank> recorded = banks.get(worker, "accounts");
        Bank bank = recorded.object();
        int from = 1 + worker.choose(ACCOUNTS);
        int to = 1 + (from + worker.choose(ACCOUNTS - 1)) % ACCOUNTS;
        long amount = 1L + worker.choose(CREDIT);
        long least = amount - CREDIT;
        Transaction transaction = worker.client()
                .transaction()
                .when(bank.values().get(from).step().get().isAtLeast(least))
                .then(bank.add(from, -amount));
        if (worker.oneIn(8)) {
            transaction.then(bank.empty().step().acquire(1)); // the cluster must undo the first step
        }
        transaction.then(bank.add(to, amount), bank.add(0, 1));
        recorded.attempt("transfer", same -> same.commit(transaction), (long) from, (long) to, amount, least);
    }

    @Override
    public void audit(Worker worker) {
        banks.get(worker, "accounts")
                .call("read", bank -> bank.commit(worker.client().transaction()).orElseThrow());
    }
}
