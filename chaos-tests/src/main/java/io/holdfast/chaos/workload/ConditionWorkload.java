// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.lock.SharedCondition;
import java.time.Duration;
import java.util.List;

/** Waits for and signals the condition of a reentrant lock. */
final class ConditionWorkload implements Workload {

    private final OpenObjects<SharedCondition> conditions =
            new OpenObjects<>((client, name) -> client.rlock(name + "/lock").condition(name));

    @Override
    public String description() {
        return "Waits for a condition with a timeout, and signals one or two waiters.";
    }

    @Override
    public List<String> essentialCalls() {
        return List.of("wait", "signal");
    }

    @Override
    @SuppressWarnings("WaitNotInLoop") // the history records each single wait
    public void step(Worker worker) {
        Recorded<SharedCondition> condition = conditions.get(worker, worker.epoch());
        long session = worker.client().sessionId();
        LockHandle handle = condition.call("acquire", object -> object.lock().acquire());
        try {
            if (worker.oneIn(2)) {
                long millis = worker.choose(600);
                condition.call(
                        "wait",
                        object -> List.of(object.await(Duration.ofMillis(millis)) ? 1L : 0L, handle.token()),
                        handle.token(),
                        millis);
                condition.call("holder", object -> object.lock().inspect().token(), handle.token(), session);
            } else {
                int count = 1 + worker.choose(2);
                worker.hold();
                condition.call("signal", object -> object.signal(count), handle.token(), (long) count);
            }
        } finally {
            condition.run("release", object -> handle.release());
        }
    }
}
