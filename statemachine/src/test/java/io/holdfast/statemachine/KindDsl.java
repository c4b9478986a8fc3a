// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine;

import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.Reply;
import java.util.List;
import java.util.Map;

/**
 * Commands and replies of one kind, as scripts write them: {@code lock.acquire L 5s}. Each kind has one in its package.
 */
public interface KindDsl {
    /** Returns the parameters to open an object with. */
    Parameters parameters(Script script, List<String> words);

    Command.Builder command(Script script, String verb, ObjectId object, List<String> words);

    /** Returns the text of a reply of the kind. */
    String reply(Script script, Reply reply);

    /**
     * Returns the queries that scripts can name in transactions. Each is in protobuf's text format, with places for the
     * id of the object and for an argument.
     */
    default Map<String, String> queries() {
        return Map.of();
    }
}
