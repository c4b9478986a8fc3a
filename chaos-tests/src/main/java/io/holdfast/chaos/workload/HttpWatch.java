// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import static io.holdfast.chaos.workload.HttpSteps.number;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.chaos.cluster.Await;
import java.util.ArrayList;
import java.util.List;

/** Mirrors {@link WatchWorkload}. After each write, it resumes its watch at any node, and reads up to that write. */
final class HttpWatch {

    private String epoch = "";
    private String lastEventId = "";
    private PairedDict.WatchId watch = new PairedDict.WatchId(0, 0, false);
    private long position;

    void step(HttpSteps http, Worker worker) {
        if (epoch.isEmpty() || worker.oneIn(20)) {
            epoch = worker.epoch();
            lastEventId = "";
        }
        Recorded<HttpObject> dict = http.open(worker, http.anySession(worker), "dict", epoch, "");
        long write = worker.program().unique();
        String entries = "'entries':[{'key':'%s%d','value':%d},{'key':'odd/%d','value':%d}]"
                .formatted(PairedDict.EVEN, write, 2 * write, write, 2 * write + 1);
        // The reading is a part of the call, so that a watch that stops violates the rule of liveness.
        dict.run(
                "write",
                it -> reach(
                        http, worker, dict, number(it.command("update", entries).ok(), "revision")),
                write);
    }

    private void reach(HttpSteps http, Worker worker, Recorded<HttpObject> dict, long revision) {
        while (position < revision) {
            boolean canResume = http.caller.proxy().watch(dict.object().name(), lastEventId, (id, data) -> {
                note(worker, dict, data);
                lastEventId = id;
                return position < revision;
            });
            if (!canResume) { // a feed expires while no watch is connected
                lastEventId = "";
            }
            Await.pause(100);
        }
    }

    private void note(Worker worker, Recorded<HttpObject> dict, JsonNode data) {
        position = number(data, "revision");
        if (lastEventId.isEmpty()) {
            watch = new PairedDict.WatchId(worker.program().unique(), position, false);
        }
        List<Long> events = new ArrayList<>();
        for (JsonNode event : data.path("events")) {
            events.add(number(event, "revision"));
            events.add(number(event.required("put"), "value"));
        }
        dict.recorder().note(dict.key(), "changes", "", watch.delivery(position, events));
    }
}
