// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.tries;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Checks of histories of two or three sessions, with times in seconds. */
class MutexCheckerTest {
    private static final double NANOS_PER_SECOND = 1e9;
    private static final double NEVER = -1;

    private final List<RecordedCall> history = new ArrayList<>();

    private MutexCheckerTest add(long session, Call call, double begun, double ended) {
        return add(session, call, Call.FREE, begun, ended);
    }

    private MutexCheckerTest saw(long session, long holder, double begun, double ended) {
        return add(session, Call.SAW, holder, begun, ended);
    }

    private MutexCheckerTest add(long session, Call call, long seen, double begun, double ended) {
        long endedAt = ended == NEVER ? RecordedCall.UNKNOWN : (long) (ended * NANOS_PER_SECOND);
        history.add(new RecordedCall(session, call, seen, (long) (begun * NANOS_PER_SECOND), endedAt));
        return this;
    }

    private void requireValid() {
        assertThat(MutexChecker.check(history)).isInstanceOf(Verdict.Valid.class);
    }

    private Verdict.Violation violation() {
        Verdict verdict = MutexChecker.check(history);
        assertThat(verdict).isInstanceOf(Verdict.Violation.class);
        return (Verdict.Violation) verdict;
    }

    /**
     * History of a client that failed a try by its own clock: the next leader granted the lock, and the client released
     * it.
     */
    @Test
    void holderWhoseTryHadFailed_isAViolation_withASmallCounterexample() {
        add(1, Call.ACQUIRED, 0.1, 0.2).add(1, Call.RELEASED, 0.3, 0.4); // irrelevant history
        add(1, Call.GAVE_UP, 2.0, 2.5)
                .saw(2, Call.FREE, 2.0, 3.1)
                .saw(2, 1, 3.1, 3.2)
                .saw(2, Call.FREE, 3.3, 3.4);
        Verdict.Violation found = violation();
        assertThat(found.holder()).isEqualTo(Call.FREE);
        assertThat(found.changes()).isEmpty();
        assertThat(found.failed()).containsExactly(history.get(2));
        assertThat(found.impossible()).isEqualTo(history.get(4));
        assertThat(found.toString())
                .contains("session 2 saw it held by session 1", "session 1 tried, waited and failed");
    }

    @Test
    void refusal_whileNobodyCanHoldIt_isAViolation() {
        add(1, Call.GAVE_UP, 2.0, 2.5).add(2, Call.REFUSED, 3.1, 3.2);
        assertThat(violation().impossible()).isEqualTo(history.get(1));
    }

    @Test
    void refusalOfItsOwnSession_afterAFailedTry_isAViolation() {
        add(1, Call.GAVE_UP, 2.0, 2.5).add(1, Call.REFUSED, 3.1, 3.2);
        violation();
    }

    @Test
    void twoHolders_areAViolation() {
        add(1, Call.ACQUIRED, 1, 2).add(2, Call.ACQUIRED, 3, 4).add(1, Call.RELEASED, 5, 6);
        Verdict.Violation found = violation();
        assertThat(found.holder()).isEqualTo(1);
        assertThat(found.impossible()).isEqualTo(history.get(1));
    }

    @Test
    void overlappingCalls_mayTakeEffectInAnyOrder() {
        add(1, Call.ACQUIRED, 1, 2)
                .add(2, Call.ACQUIRED, 1.5, 5) // waits for the release, and is reported first
                .add(1, Call.RELEASED, 4, 6)
                .saw(3, 1, 3.9, 5.5)
                .saw(3, 2, 4.1, 5.9)
                .add(3, Call.REFUSED, 1.9, 7)
                .add(2, Call.RELEASED, 7, 8)
                .saw(3, Call.FREE, 7.5, 9);
        requireValid();
    }

    @Test
    void looksInTheWrongOrder_areAViolation() {
        add(1, Call.ACQUIRED, 1, 4).saw(2, 1, 1.5, 2).saw(2, Call.FREE, 2.5, 3);
        assertThat(violation().changes()).containsExactly(history.get(0));
    }

    @Test
    void callWithoutAnOutcome_takesEffectLater_orNever() {
        add(1, Call.ACQUIRED, 1, NEVER).saw(2, Call.FREE, 2, 3);
        requireValid();
        saw(2, 1, 4, 5);
        requireValid();
        saw(2, Call.FREE, 6, 7);
        violation();
        add(1, Call.EXPIRED, 1, NEVER);
        requireValid();
    }

    @Test
    void randomCalls_thatTookEffectInOneOrder_areValid_untilOneSeesASessionThatNeverHeldIt() {
        for (long seed = 1; seed <= 200; seed++) {
            Random random = new Random(seed);
            List<RecordedCall> made = made(random);
            assertThat(MutexChecker.check(made)).as("seed %d", seed).isInstanceOf(Verdict.Valid.class);
            RecordedCall any = made.get(random.nextInt(made.size()));
            made.add(new RecordedCall(any.session(), Call.SAW, 99, any.invokedAt(), any.endedAt()));
            assertThat(MutexChecker.check(made)).as("seed %d", seed).isInstanceOf(Verdict.Violation.class);
        }
    }

    /** Returns calls of five sessions, each of which takes effect at a known instant within its duration. */
    private static List<RecordedCall> made(Random random) {
        List<RecordedCall> made = new ArrayList<>();
        long[] freeFrom = new long[6];
        long holder = Call.FREE;
        for (long at = 100; at < 20_000; at += 10) {
            int session = 1 + random.nextInt(5);
            if (freeFrom[session] >= at) {
                continue; // it has a call in progress
            }
            Call call = holder == session ? Call.RELEASED : holder == Call.FREE ? Call.ACQUIRED : Call.REFUSED;
            call = random.nextInt(3) == 0 ? Call.SAW : call;
            long begun = Math.max(freeFrom[session] + 1, at - random.nextInt(100));
            long ended = at + random.nextInt(100);
            RecordedCall operation =
                    new RecordedCall(session, call, call == Call.SAW ? holder : Call.FREE, begun, ended);
            holder = operation.apply(holder);
            freeFrom[session] = ended;
            made.add(operation);
        }
        return made;
    }
}
