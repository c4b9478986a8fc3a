// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.console;

import io.holdfast.protocol.v1.Value;
import io.holdfast.server.access.Login;
import io.holdfast.server.http.WebRequest;
import io.holdfast.server.json.ValueReader;
import io.holdfast.server.raft.RaftNode;
import io.holdfast.statemachine.OperatorView;
import io.holdfast.statemachine.StateCursor;
import io.holdfast.statemachine.contents.ContentAdapter;
import io.holdfast.statemachine.values.ValueRules;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/** Authenticated request of the API. */
record ApiCall(WebRequest request, Login login) {
    /** Returns a parameter; empty if it is missing. */
    String text(String name) {
        return request.parameter(name);
    }

    /** Returns whether a parameter is {@code yes}. */
    boolean flag(String name) {
        if (!text(name).matches("(yes|no)?")) {
            throw new ApiException(400, "The parameter '" + name + "' must be 'yes' or 'no'.");
        }
        return text(name).equals("yes");
    }

    /** Returns the constant that a parameter names in lower case, without {@code KIND_}; the first one by default. */
    <E extends Enum<E>> E choice(String name, List<E> constants) {
        List<String> words = constants.stream()
                .map(each -> each.name().replace("KIND_", "").toLowerCase(Locale.ROOT))
                .toList();
        int index = text(name).isEmpty() ? 0 : words.indexOf(text(name));
        if (index < 0) {
            throw new ApiException(400, "The parameter '" + name + "' must be one of " + words + ".");
        }
        return constants.get(index);
    }

    /** Returns a parameter that is JSON. */
    Value value(String name) {
        try {
            Value value = ValueReader.PLAIN.read(ValueReader.parse(text(name)));
            ContentAdapter.requireNo(ValueRules.problem(value));
            return value;
        } catch (IllegalArgumentException e) {
            throw new ApiException(
                    400, "The parameter '" + name + "' must be JSON, with texts in double quotes: " + e.getMessage());
        }
    }

    /** Reads the state of a node with the rights of the caller. */
    <T> T read(RaftNode node, Function<OperatorView, T> reading) throws IOException {
        try (StateCursor state = node.state().openCursor()) {
            return state.readAs(login.caller(), reading);
        }
    }

    /** Returns a parameter that is a number; 0 if it is missing. */
    long number(String name) {
        String text = request.parameter(name);
        if (!text.matches("\\d{0,18}")) {
            throw new ApiException(400, "The parameter '" + name + "' must be a whole number.");
        }
        return text.isEmpty() ? 0 : Long.parseLong(text);
    }

    /** Returns a parameter that is an id. */
    long id(String name) {
        long id = number(name);
        if (id == 0) {
            throw new ApiException(400, "The parameter '" + name + "' is missing.");
        }
        return id;
    }
}
