// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Tests the order and the delays of requests, with seeded loads. */
class FairQueueTest {
    private static final int SEEDS = 30;
    private static final int ROOM = 4_000;
    private static final int MOST_COST = 20_000;
    private static final int BYSTANDER = -1;

    private final FairQueue<Call> queue = new FairQueue<>(Call::cost, Call::cost);
    private int calls;

    private record Call(int lane, int number, int cost) {}

    private void forEachSeed(Consumer<Random> test) {
        for (int seed = 0; seed < SEEDS; seed++) {
            queue.clear();
            try {
                test.accept(new Random(seed));
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("seed " + seed, e);
            }
        }
    }

    private Call add(int lane, int cost) {
        Call call = new Call(lane, calls++, cost);
        queue.add(lane, 0, call);
        return call;
    }

    private static int anyCost(Random random) {
        return 1 + random.nextInt(random.nextInt(10) == 0 ? MOST_COST : 60);
    }

    /** Returns the next batch. As with bytes, a request that does not fit ends it. */
    private List<Call> batch() {
        List<Call> batch = new ArrayList<>();
        long[] used = {0};
        queue.fill(ROOM, call -> {
            used[0] += call.cost();
            return (batch.isEmpty() || used[0] <= ROOM) && batch.add(call);
        });
        return batch;
    }

    private List<Call> twoBatches() {
        List<Call> both = batch();
        both.addAll(batch());
        return both;
    }

    @Test
    void requests_leaveOnce_inTheOrderOfTheirLane() {
        forEachSeed(random -> {
            Map<Integer, ArrayDeque<Call>> waiting = new HashMap<>();
            for (int step = 0; step < 50 || !queue.isEmpty(); step++) {
                for (int i = step < 50 ? random.nextInt(10) : 0; i > 0; i--) {
                    Call call = add(random.nextInt(8), anyCost(random));
                    waiting.computeIfAbsent(call.lane(), lane -> new ArrayDeque<>())
                            .add(call);
                }
                int before = queue.size();
                List<Call> batch = batch();
                assertThat(batch.isEmpty()).isEqualTo(before == 0);
                batch.forEach(
                        call -> assertThat(waiting.get(call.lane()).poll()).isSameAs(call));
                requireCounts(waiting);
            }
            assertThat(waiting.values()).allMatch(ArrayDeque::isEmpty);
        });
    }

    private void requireCounts(Map<Integer, ArrayDeque<Call>> waiting) {
        long all = 0;
        for (var lane : waiting.entrySet()) {
            long bytes = lane.getValue().stream().mapToLong(Call::cost).sum();
            assertThat(queue.bytes(lane.getKey())).isEqualTo(bytes);
            assertThat(queue.contains(lane.getKey())).isEqualTo(bytes > 0);
            all += bytes;
        }
        assertThat(queue.bytes()).isEqualTo(all);
    }

    @Test
    void singleCall_isInOneOfTheNextTwoBatches_whateverTheBacklogs() {
        forEachSeed(random -> {
            int lanes = 1 + random.nextInt(200);
            for (int i = 0; i < 2_000 + 20 * lanes; i++) {
                add(i % lanes, anyCost(random));
            }
            for (int i = 0; i <= lanes / 4; i++) {
                batch(); // each lane begins with one turn as a quiet one
            }
            for (int i = 0; i < 30; i++) {
                Call single = add(BYSTANDER, 1 + random.nextInt(FairQueue.QUANTUM));
                assertThat(twoBatches()).contains(single);
            }
            assertThat(queue.isEmpty()).isFalse();
        });
    }

    @Test
    void singleCall_overtakesLargeSingleCalls() {
        for (int lane = 0; lane < 100; lane++) {
            add(lane, MOST_COST);
        }

        Call small = add(BYSTANDER, 40);

        assertThat(batch()).containsExactly(small);
    }

    @Test
    void busyLanes_getEqualUnits_whateverTheCostOfTheirRequests() {
        forEachSeed(random -> {
            int lanes = 2 + random.nextInt(8);
            int mostCost = 500;
            for (int lane = 0; lane < lanes; lane++) {
                int cost = 10 + random.nextInt(mostCost - 10);
                for (int units = 0; units < 10 * ROOM; units += cost) {
                    add(lane, cost);
                }
            }
            List<Call> served = new ArrayList<>();
            for (int i = 0; i < 3 * lanes; i++) {
                served.addAll(batch());
            }
            LongSummaryStatistics units = served.stream()
                    .collect(Collectors.groupingBy(Call::lane, Collectors.summingLong(Call::cost)))
                    .values()
                    .stream()
                    .collect(Collectors.summarizingLong(Long::longValue));
            assertThat(units.getCount()).isEqualTo(lanes);
            assertThat(units.getMax() - units.getMin()).isLessThanOrEqualTo(mostCost + 2 * FairQueue.QUANTUM);
        });
    }

    @Test
    void busyLane_getsAboutHalfOfTheUnits_inAFloodOfSingleCalls() {
        forEachSeed(random -> {
            add(0, 10 * MOST_COST);
            for (int i = 0; i < 3_000; i++) {
                add(0, anyCost(random));
            }
            long busy = 0;
            long quiet = 0;
            long waited = 0;
            for (int i = 0; i < 40; i++) {
                for (int single = 0; single < 200; single++) {
                    add(1 + calls, 1 + random.nextInt(FairQueue.QUANTUM));
                }
                for (Call call : batch()) {
                    busy += call.lane() == 0 ? Math.min(call.cost(), FairQueue.MOST_OWED) : 0;
                    quiet += call.lane() == 0 ? 0 : call.cost();
                    waited = call.lane() == 0 ? 0 : waited + call.cost();
                    assertThat(waited).isLessThanOrEqualTo(FairQueue.MOST_OWED + 2 * ROOM);
                }
            }
            assertThat(busy).isBetween(quiet / 2, 2 * quiet);
        });
    }

    @Test
    void singleCalls_waitForOneLargeRequest_notForOneInEachBatch() {
        for (int i = 0; i < 20; i++) {
            add(0, MOST_COST);
        }
        for (int lane = 1; lane <= 400; lane++) {
            add(lane, 40);
        }

        List<Call> served = new ArrayList<>();
        while (queue.contains(400)) {
            served.addAll(batch());
        }

        assertThat(served).filteredOn(call -> call.lane() == 0).hasSize(1);
    }

    @Test
    void largeRequests_areInEverySecondBatch_besideFewSingleCalls() {
        for (int i = 0; i < 20; i++) {
            add(0, MOST_COST);
        }
        for (int i = 0; i < 20; i++) {
            add(BYSTANDER, 40);
            List<Call> both = batch();
            add(BYSTANDER, 40);
            both.addAll(batch());
            assertThat(both).anyMatch(call -> call.lane() == 0).anyMatch(call -> call.lane() == BYSTANDER);
        }
    }

    @Test
    void oneLane_fillsTheWholeBatch() {
        for (int i = 0; i < 1_000; i++) {
            add(0, 10);
        }

        assertThat(batch()).hasSize(ROOM / 10);
    }

    @Test
    void longLanes_shareTheRoom() {
        assertThat(fill(0)).isEqualTo(FairQueue.SHARED_ROOM);
        assertThat(fill(1)).isEqualTo(FairQueue.SHARED_ROOM / 2);
        for (int lane = 2; lane < 200; lane++) {
            fill(lane);
        }
        assertThat(fill(200)).isEqualTo(FairQueue.SHORT_LANE);

        while (!queue.isEmpty()) {
            batch();
        }
        assertThat(fill(0)).isEqualTo(FairQueue.SHARED_ROOM);
    }

    private int fill(int lane) {
        int count = 0;
        for (; queue.hasRoom(lane); count++) {
            add(lane, 1);
        }
        return count;
    }

    @Test
    void userWithManySessions_getsTheShareOfOneUser() {
        for (int i = 0; i < 2_000; i++) {
            queue.add(i % 200, 1, new Call(i % 200, i, 100));
        }
        for (int i = 0; i < 2_000; i++) {
            queue.add(BYSTANDER, 2, new Call(BYSTANDER, i, 100));
        }

        assertThat(batch().get(1).lane()).isEqualTo(BYSTANDER);
        for (int i = 0; i < 20; i++) {
            batch();
        } // until no lane is quiet
        List<Call> served = new ArrayList<>();
        for (int i = 0; i < 50; i++) {
            served.addAll(batch());
        }
        assertThat(served.stream().filter(call -> call.lane() == BYSTANDER)).hasSizeBetween(900, 1_100);
    }
}
