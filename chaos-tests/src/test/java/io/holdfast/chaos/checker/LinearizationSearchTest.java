// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.checker;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.chaos.history.History;
import io.holdfast.chaos.history.HistoryReader;
import io.holdfast.chaos.history.Operation;
import io.holdfast.chaos.history.RecordType;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the search with the enumeration of all orders, and tests it with falsifications of a recorded history. */
@Tag("slow")
class LinearizationSearchTest {

    private final Random random = new Random(Long.getLong("seed", 1));

    @Test
    void verdict_equalsThatOfAllOrders() {
        int valid = 0;
        for (int i = 0; i < 20_000; i++) {
            List<Operation> calls = IntStream.range(0, 2 + random.nextInt(6))
                    .mapToObj(this::randomCall)
                    .toList();
            boolean hasOrder = hasOrder(calls);
            valid += hasOrder ? 1 : 0;

            assertThat(verdict(calls)).as("%s", calls).isEqualTo(hasOrder ? Verdict.VALID : Verdict.VIOLATION);
        }
        assertThat(valid).as("both verdicts are frequent").isBetween(2_000, 18_000);
    }

    private Operation randomCall(int worker) {
        String name = List.of("read", "write", "cas", "add").get(random.nextInt(4));
        long start = random.nextInt(12);
        return new Operation(
                "w" + worker,
                1,
                "value/x",
                name,
                List.of(random.nextLong(3), random.nextLong(3)),
                random.nextInt(3) == 0 ? RecordType.INFO : RecordType.OK,
                List.of(random.nextLong(name.equals("cas") ? 2 : 3)),
                start,
                start + random.nextInt(6),
                "");
    }

    private static boolean hasOrder(List<Operation> calls) {
        return hasOrder(
                0,
                new History(Select.possible(calls, "read", "write", "cas", "add")).operations(),
                new BitSet(),
                new HashSet<>());
    }

    /** Tries each call that no remaining call precedes, depth first. */
    private static boolean hasOrder(long state, List<Operation> calls, BitSet done, Set<List<Object>> tried) {
        if (!tried.add(List.of(state, done))) {
            return false;
        }
        long firstEnd = Long.MAX_VALUE;
        for (int i = done.nextClearBit(0);
                i < calls.size() && calls.get(i).start() <= firstEnd;
                i = done.nextClearBit(i + 1)) {
            long after = RegisterChecker.apply(state, calls.get(i));
            BitSet more = (BitSet) done.clone();
            more.set(i);
            if (after != LinearizationSearch.ILLEGAL && hasOrder(after, calls, more, tried)) {
                return true;
            }
            firstEnd = calls.get(i).isOk() ? Math.min(firstEnd, calls.get(i).end()) : firstEnd;
        }
        return firstEnd == Long.MAX_VALUE;
    }

    /**
     * Changes each result of a run with faults, one at a time. A change that another order of concurrent calls explains
     * is not false. The checker must detect all other changes.
     */
    @Test
    void falsifiedResults_areDetected() throws IOException {
        History recorded = HistoryReader.read(Path.of("src/test/resources/value-history"), Long.MAX_VALUE);
        int changes = 0;
        int detected = 0;
        for (List<Operation> register : recorded.objects("value")) {
            assertThat(verdict(register)).isEqualTo(Verdict.VALID);
            for (Operation call : Select.ok(register, "read", "add", "cas")) {
                List<Operation> changed = new ArrayList<>(register);
                changed.set(register.indexOf(call), falsify(call, Select.ok(register, "read")));
                boolean isDetected = verdict(changed) == Verdict.VIOLATION;
                assertThat(isDetected).as("change of %s", call).isEqualTo(!hasOrder(changed));
                changes++;
                detected += isDetected ? 1 : 0;
            }
        }
        System.out.println(detected + " of " + changes + " changes are false, and were detected");
        assertThat(detected).isGreaterThan(500);
    }

    /** Inverts the result of a comparison, or replaces a value with one that the register had at another time. */
    private Operation falsify(Operation call, List<Operation> reads) {
        List<Long> others = call.is("cas")
                ? List.of(1 - call.result(0))
                : reads.stream()
                        .map(read -> read.result(0))
                        .filter(value -> value != call.result(0))
                        .toList();
        return new Operation(
                call.worker(),
                call.session(),
                call.key(),
                call.name(),
                call.arguments(),
                call.type(),
                List.of(others.get(random.nextInt(others.size()))),
                call.start(),
                call.end(),
                "");
    }

    @Test
    void counterExample_hasTheOldAndTheNewWrite_withoutEarlierReads() {
        String reads =
                IntStream.range(5, 25).mapToObj(i -> i + "-" + i + " b read=6").collect(Collectors.joining(";"));
        History history = Histories.parse("value", "1-2 a write(5); 3-4 a write(6);" + reads + "; 30-31 c read=5");

        assertThat(Findings.of(new RegisterChecker(), history).examples().get(0).operations())
                .extracting(each -> TimeUnit.NANOSECONDS.toSeconds(each.start()))
                .containsExactly(1L, 3L, 24L, 30L);
    }

    @Test
    void tooManyConfigurations_giveNoVerdict() {
        String writes =
                IntStream.range(0, 20).mapToObj(i -> "1-2 a write(" + i + ")").collect(Collectors.joining(";"));

        assertThat(verdict(Histories.parse("value", writes).operations())).isEqualTo(Verdict.UNKNOWN);
    }

    private static Verdict verdict(List<Operation> calls) {
        return Findings.of(new RegisterChecker(), new History(calls)).verdict();
    }
}
