// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.dump;

import static io.holdfast.statemachine.contents.ContentAdapter.require;
import static io.holdfast.statemachine.contents.ContentAdapter.requireNo;

import io.holdfast.protocol.Fingerprints;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.ValueParts;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.contents.ContentAdapter;
import io.holdfast.statemachine.contents.ContentAdapter.Entry;
import io.holdfast.statemachine.contents.ContentAdapter.Shape;
import io.holdfast.statemachine.values.ValueRules;

/**
 * Finds contents that the cluster would refuse in any state. A problem causes an {@link IllegalArgumentException}.
 *
 * @param valueBytes the cluster's limit for a value
 */
record ContentRules(int valueBytes) {
    void check(Parameters parameters) {
        require(parameters.getKindCase() != Parameters.KindCase.KIND_NOT_SET, "the parameters name no kind");
        Target.unopened(parameters)
                .flatMap(ContentAdapter::checkParameters)
                .ifPresent(initial -> value(initial, valueBytes));
        if (parameters.hasAttachment()) {
            value(parameters.getAttachment(), Limits.ATTACHMENT_BYTES);
        }
    }

    void check(ContentAdapter contents, Entry entry) {
        if (contents.shape.takesKeys()) {
            Value key = contents.shape == Shape.SET ? entry.value() : entry.key();
            requireNo(ValueRules.keyProblem(key));
            requireAtMost(Fingerprints.sizeWithout(key), Limits.KEY_BYTES, "bytes in a key");
        }
        if (contents.shape != Shape.SET && contents.shape != Shape.CELLS && !entry.isShutdown()) {
            value(entry.value(), valueBytes);
        }
        contents.check(entry);
    }

    private static void value(Value value, int mostBytes) {
        requireNo(ValueRules.problem(value));
        requireAtMost(Fingerprints.sizeWithout(value), mostBytes, "bytes in a value");
        requireAtMost(ValueParts.of(value), Limits.VALUE_PARTS, "parts in a value");
        requireAtMost(ValueRules.references(value).size(), Limits.REFERENCES_PER_COMMAND, "references in a value");
    }

    private static void requireAtMost(int count, int limit, String what) {
        requireNo(count <= limit ? null : "the cluster takes at most " + limit + " " + what + ", not " + count);
    }
}
