// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.chaos.http.Answer;
import io.holdfast.chaos.http.HttpSession;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Named object, as one step reaches it over HTTP. Fields are members of a JSON object, with single quotes. */
record HttpObject(HttpSession session, String kind, String name) {

    JsonNode query(String operation, String... fields) {
        return session.query(kind + "/" + operation, body(fields)).ok();
    }

    Answer command(String operation, String... fields) {
        return session.command(kind + "/" + operation, body(fields));
    }

    /** Sends a command that may wait, and sometimes cancels it. Returns no result if it had no effect. */
    Optional<JsonNode> await(Worker worker, String operation, String timeout, String... fields) throws Exception {
        String members = body(fields) + ",'timeout':'" + timeout + "'";
        return worker.interruptibly(() -> session.command(kind + "/" + operation, members, worker.oneIn(8)))
                .unless("TIMED_OUT", "CANCELLED");
    }

    /** Returns a step of a transaction. */
    String step(String operation, String... fields) {
        return "{'op':'" + kind + "/" + operation + "'," + body(fields) + "}";
    }

    String body(String... fields) {
        return Stream.concat(Stream.of("'name':'" + name + "'"), Stream.of(fields))
                .filter(field -> !field.isEmpty())
                .collect(Collectors.joining(","));
    }
}
