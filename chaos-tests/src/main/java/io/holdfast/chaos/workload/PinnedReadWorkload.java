// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.chaos.cluster.RawSession;
import io.holdfast.chaos.history.HistoryRecord;
import io.holdfast.chaos.history.RecordType;
import io.holdfast.chaos.history.Recorder;
import io.holdfast.client.value.SharedValue;
import java.util.List;
import java.util.Optional;

/**
 * Reads from a node that may have lost its leadership. The real client leaves a silent node, so it rarely gives a
 * deposed leader the chance to answer.
 */
final class PinnedReadWorkload implements Workload {

    private static final int MAX_UNANSWERED = 500;

    private final OpenObjects<SharedValue<Long>> counters = CounterWorkload.counters();
    private Optional<RawSession> pinned = Optional.empty();

    @Override
    public String description() {
        return "Increments a counter, and reads it from the same node until that node ends the stream.";
    }

    @Override
    public List<String> essentialCalls() {
        return List.of("add", "read");
    }

    @Override
    public void step(Worker worker) {
        Recorded<SharedValue<Long>> counter = counters.get(worker, "total");
        counter.call("add", value -> value.addAndGet(1L));
        if (pinned.filter(RawSession::isOpen).isEmpty()) {
            pinned.ifPresent(RawSession::close);
            pinned = RawSession.atLeader(worker.program().addresses());
        }
        pinned.filter(session -> session.unanswered() < MAX_UNANSWERED).ifPresent(session -> read(session, counter));
    }

    private static void read(RawSession session, Recorded<SharedValue<Long>> counter) {
        Recorder recorder =
                new Recorder(counter.recorder().file(), counter.recorder().worker(), () -> 0);
        HistoryRecord invocation = recorder.invoke(counter.key(), "read", List.of());
        session.read(
                counter.object().id(),
                value -> recorder.complete(
                        invocation,
                        value.isPresent() ? RecordType.OK : RecordType.FAIL,
                        value.stream().toList(),
                        ""));
    }
}
