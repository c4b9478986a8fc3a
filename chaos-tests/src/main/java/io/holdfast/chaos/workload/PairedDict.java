// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.client.dict.SharedDict;
import io.holdfast.client.transaction.Transaction;
import io.holdfast.client.watch.Baseline;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Dict that grows by two entries with each write, and the notes of its watches, as {@code WatchRecord} reads them. */
record PairedDict(Recorded<SharedDict<String, Long>> recorded) {
    /** Beginning of the keys of even elements. */
    static final String EVEN = "even/";

    static OpenObjects<SharedDict<String, Long>> dicts() {
        return new OpenObjects<>((client, name) -> client.dict(name, String.class, Long.class));
    }

    /** Adds two entries with one command or one transaction, and returns the number of the write. */
    long write(Worker worker) {
        long number = worker.program().unique();
        Map<String, Long> pair = new TreeMap<>(Map.of(EVEN + number, 2 * number, "odd/" + number, 2 * number + 1));
        if (worker.oneIn(2)) {
            recorded.run("write", dict -> dict.putAll(pair), number);
        } else {
            Transaction puts = worker.client().transaction();
            pair.forEach((key, element) -> puts.then(recorded.object().step().put(key, element)));
            recorded.run("write", dict -> puts.commit(), number);
        }
        return number;
    }

    /** Reads the dict, and returns the revision. A watch can start after it. */
    long read() {
        return read(revision -> {});
    }

    /** Reads the dict, and passes the revision to an action that belongs to the same call. */
    long read(Recorded.Action<Long> then) {
        return recorded.call("read", dict -> {
                    Baseline<Map<String, Long>> read = dict.baseline();
                    then.on(read.revision());
                    return List.of(read.revision(), (long) read.state().size());
                })
                .get(0);
    }

    /**
     * Identity of a watch in the history.
     *
     * @param isEven whether it watches only the keys of even elements
     */
    record WatchId(long number, long after, boolean isEven) {

        /** Returns the values of the note of a delivery. */
        Long[] delivery(long through, List<Long> events) {
            List<Long> values = new ArrayList<>(List.of(number, after, isEven ? 1L : 0L, through));
            values.addAll(events);
            return values.toArray(Long[]::new);
        }
    }

    /** Records a delivery, whose events are pairs of a revision and an element. */
    void delivered(WatchId watch, long through, List<Long> events) {
        note("changes", watch.delivery(through, events));
    }

    /** Records an observation. It is no call, because it does not prove that a majority serves. */
    void note(String name, Long... values) {
        recorded.recorder().note(recorded.key(), name, "", values);
    }
}
