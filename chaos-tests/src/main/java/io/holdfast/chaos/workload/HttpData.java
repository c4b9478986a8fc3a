// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import static io.holdfast.chaos.workload.HttpSteps.number;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.chaos.http.HttpSession;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Steps of {@link HttpSteps} that change data. */
final class HttpData {

    private static final String KEY = "'key':'key'";

    private HttpData() {}

    /** Mirrors {@link CounterWorkload}. */
    static void count(HttpSteps http, Worker worker) {
        Recorded<HttpObject> counter = http.open(worker, http.anySession(worker), "value", "total", HttpSteps.COUNTER);
        String create = worker.oneIn(2) ? "'create':{" + HttpSteps.COUNTER + "}" : "";
        counter.call(
                "add",
                it -> number(it.command("add-and-get", "'delta':1", create).ok(), "value"));
        if (worker.oneIn(2)) {
            counter.call("read", it -> number(it.query("get"), "value"));
        }
    }

    /** Mirrors {@link DictWorkload}. */
    static void useEntry(HttpSteps http, Worker worker) {
        Recorded<HttpObject> dict = http.open(worker, http.anySession(worker), "dict", worker.epoch(), "");
        long next = worker.program().unique() * RegisterWorkload.SPACING;
        String value = "'value':" + next;
        long seen = dict.call("read", it -> it.query("get", KEY).path("value").asLong());
        if (seen == 0 || worker.oneIn(2)) {
            dict.run("write", it -> it.command("put", KEY, value).ok(), next);
        } else {
            String expected = "'expected':" + seen;
            dict.call(
                    "cas",
                    it -> it.command("replace", KEY, value, expected)
                            .ok()
                            .required("done")
                            .asBoolean(),
                    seen,
                    next);
        }
    }

    /** Mirrors {@link BankWorkload}. */
    static void transfer(HttpSteps http, Worker worker) {
        HttpSession session = http.anySession(worker);
        List<HttpObject> values = IntStream.rangeClosed(0, BankWorkload.ACCOUNTS)
                .mapToObj(index -> http.open(worker, session, "value", "accounts/" + index, HttpSteps.COUNTER)
                        .object())
                .toList();
        int from = 1 + worker.choose(BankWorkload.ACCOUNTS);
        int to = 1 + from % BankWorkload.ACCOUNTS;
        long amount = 1L + worker.choose(BankWorkload.CREDIT);
        long least = amount - BankWorkload.CREDIT;
        String reads = values.stream().map(value -> value.step("get")).collect(Collectors.joining(","));
        String moves = String.join(
                ",",
                values.get(from).step("add-and-get", "'delta':" + -amount),
                values.get(to).step("add-and-get", "'delta':" + amount),
                values.get(0).step("add-and-get", "'delta':1"));
        String body = "'conditions':[{'query':%s,'operator':'AT_LEAST','operand':%d}],'then':[%s,%s],'otherwise':[%s]"
                .formatted(values.get(from).step("get"), least, moves, reads, reads);
        new Recorded<>(session, worker.key("accounts"), worker.recorder())
                .call(
                        "transfer",
                        it -> state(it.command("transaction", body).ok()),
                        (long) from,
                        (long) to,
                        amount,
                        least);
    }

    private static List<Long> state(JsonNode answer) {
        List<Long> numbers = new ArrayList<>(
                List.of(number(answer, "revision"), answer.required("succeeded").asLong()));
        JsonNode results = answer.required("results");
        for (int i = results.size() - BankWorkload.ACCOUNTS - 1; i < results.size(); i++) {
            numbers.add(number(results.required(i), "value"));
        }
        return numbers;
    }

    /** Mirrors {@link QueueWorkload}. The argument of a take says that its item never returns. */
    static void moveItem(HttpSteps http, Worker worker) {
        boolean acknowledges = worker.oneIn(2);
        Recorded<HttpObject> queue = http.open(
                worker,
                acknowledges ? http.caller.session() : http.anySession(worker),
                "queue",
                acknowledges ? QueueWorkload.DELIVERIES : QueueWorkload.TAKES,
                "'maxsize':" + QueueWorkload.BOUND);
        String timeout = HttpSteps.timeout(worker);
        if (worker.oneIn(2)) {
            long item = worker.program().unique();
            queue.succeeds(
                    "put",
                    it -> it.await(worker, "put", timeout, "'values':[" + item + "]")
                            .isPresent(),
                    item);
        } else if (acknowledges) {
            queue.attempt(
                            "receive",
                            it -> it.await(worker, "get", timeout, "'deliver':true")
                                    .map(HttpData::item))
                    .ifPresent(item -> {
                        worker.hold();
                        String end = worker.oneIn(8) ? "nack" : "ack";
                        queue.run(
                                end,
                                it -> it.command(end, "'ids':['" + item.handle() + "']")
                                        .ok(),
                                item.numbers().get(0));
                    });
        } else {
            queue.attempt("take", it -> it.await(worker, "get", timeout).map(HttpData::item), 1L);
        }
    }

    private static HttpHolds.Grant item(JsonNode answer) {
        JsonNode item = answer.requiredAt("/items/0");
        return new HttpHolds.Grant(item.required("id").asText(), List.of(number(item, "value")));
    }
}
