// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.checker;

import static io.holdfast.chaos.checker.LinearizationSearch.ILLEGAL;
import static io.holdfast.chaos.checker.LinearizationSearch.expect;

import io.holdfast.chaos.history.History;
import io.holdfast.chaos.history.Operation;
import io.holdfast.chaos.history.RecordType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Checks mutexes against a sequential model, whose state is the number of the client that holds the mutex. */
public final class HolderChecker implements Checker {
    private static final long FREE = 0;

    @Override
    public String description() {
        return "One order of all tries, releases and reads of the holder explains their results.";
    }

    @Override
    public void check(History history, Findings findings) {
        history.objects("try-lock", "try-rlock", "try-semaphore").forEach(mutex -> check(mutex, findings));
    }

    private static void check(List<Operation> mutex, Findings findings) {
        List<Operation> calls = new ArrayList<>(Select.possible(mutex, "acquire", "poll", "release", "holder"));
        Map<Long, Operation> lastOfSession = new HashMap<>();
        for (Operation call : Select.named(mutex, "acquire", "poll", "release")) {
            if (call.isFailed()) {
                calls.add(derived(call, "failed-" + call.name(), RecordType.OK)); // for the counter-example
            } else if (call.isOk() && call.session() != 0) {
                lastOfSession.put(call.session(), call);
            } else {
                calls.add(derived(call, "expire", RecordType.INFO));
            }
        }
        // A session may end at any time after its last call, which frees the mutex.
        lastOfSession.values().forEach(last -> calls.add(derived(last, "expire", RecordType.INFO)));
        LinearizationSearch.check(Select.sorted(calls, Operation::start), HolderChecker::apply, findings);
    }

    private static Operation derived(Operation call, String name, RecordType type) {
        return new Operation(
                call.worker(),
                call.session(),
                call.key(),
                name,
                call.arguments(),
                type,
                List.of(),
                call.start(),
                call.end(),
                call.detail());
    }

    private static long apply(long holder, Operation call) {
        return switch (call.name()) {
            case "acquire" -> holder == FREE ? call.argument(0) : ILLEGAL;
            case "poll" -> holder == FREE ? expect(call, 1, call.argument(0)) : expect(call, 0, holder);
            case "release", "expire" -> holder == call.argument(0) ? FREE : ILLEGAL;
            case "holder" -> expect(call, holder, holder);
            default -> holder;
        };
    }

    /** Rule that is undecided until the model has rejected the calls of clients that break it on purpose. */
    public static final class Control implements Checker {
        @Override
        public String description() {
            return "The rule holder detects clients that give up a try by their own clocks.";
        }

        @Override
        public void check(History history, Findings findings) {
            Findings control = new Findings(this);
            history.objects("try-impatient").forEach(mutex -> HolderChecker.check(mutex, control));
            if (control.verdict() == Verdict.VIOLATION) {
                findings.passed(1);
            } else {
                findings.unknown("The run has not detected the workload try-impatient. Use more --freezes.");
            }
        }
    }
}
