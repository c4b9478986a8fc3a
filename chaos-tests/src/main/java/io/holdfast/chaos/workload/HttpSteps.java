// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.chaos.http.HttpCaller;
import io.holdfast.chaos.http.HttpSession;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

/** HTTP counterpart of a workload. It uses the same objects and records, so the same rules judge both. */
public final class HttpSteps implements Workload {

    /** Parameters of a value that counts from 0. */
    static final String COUNTER = "'typecode':'q','initial':0";

    private static final int KEPT_OBJECTS = 8;

    private interface Step {
        void run(HttpSteps http, Worker worker);
    }

    private static final Map<String, Supplier<Step>> STEPS = Map.of(
            "counter", () -> HttpData::count,
            "dict", () -> HttpData::useEntry,
            "bank", () -> HttpData::transfer,
            "queue", () -> HttpData::moveItem,
            "lock", () -> HttpHolds::lock,
            "lock-table", () -> HttpHolds::lock,
            "leased-lock", () -> HttpHolds::lease,
            "semaphore", () -> HttpHolds::takePermits,
            "watch", () -> new HttpWatch()::step);

    final HttpCaller caller;
    private final String name;
    private final Step step;
    private final List<String> opened = new ArrayList<>();

    HttpSteps(String name, HttpCaller caller) {
        this.name = name;
        this.caller = caller;
        this.step = Objects.requireNonNull(STEPS.get(name)).get();
    }

    /** Returns the names of the workloads that HTTP callers run. */
    public static List<String> names() {
        return STEPS.keySet().stream().sorted().toList();
    }

    /** Returns those of the workloads that HTTP callers run. */
    public static List<String> among(List<String> workloads) {
        return workloads.stream().filter(STEPS::containsKey).toList();
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public String description() {
        return "Runs " + name + " over HTTP.";
    }

    @Override
    public List<String> essentialCalls() {
        return List.of();
    }

    @Override
    public void step(Worker worker) {
        step.run(this, worker);
    }

    /** Returns the session or none, for calls that work in both ways. */
    HttpSession anySession(Worker worker) {
        return worker.oneIn(2) ? caller.session() : caller.withoutSession();
    }

    /** Returns the object with a name within this workload, and opens it unless it was opened recently. */
    Recorded<HttpObject> open(Worker worker, HttpSession session, String kind, String object, String parameters) {
        String key = worker.key(object);
        Recorded<HttpObject> recorded =
                new Recorded<>(new HttpObject(session, kind, worker.program().prefix() + key), key, worker.recorder());
        if (!opened.contains(key)) {
            String field = "'parameters':{'%s':{%s}}".formatted(kind.replace('-', '_'), parameters);
            recorded.run(
                    "open",
                    it -> session.command("objects/open", it.body(field)).ok());
            opened.add(key);
            if (opened.size() > KEPT_OBJECTS) {
                opened.remove(0);
            }
        }
        return recorded;
    }

    static String timeout(Worker worker) {
        return worker.timeout().toMillis() + "ms";
    }

    static long number(JsonNode answer, String field) {
        return Long.parseLong(answer.required(field).asText());
    }
}
