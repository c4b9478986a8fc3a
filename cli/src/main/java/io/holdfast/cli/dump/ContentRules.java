// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.dump;

import io.holdfast.protocol.Fingerprints;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.ValueParts;
import io.holdfast.protocol.v1.ArrayParameters;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.cells.CellType;
import io.holdfast.statemachine.values.ValueRules;
import org.jspecify.annotations.Nullable;

/**
 * Finds contents that the cluster would refuse in any state. A problem causes an {@link IllegalArgumentException}.
 *
 * @param valueBytes the cluster's limit for a value
 */
record ContentRules(int valueBytes) {
    void check(Parameters parameters) {
        require(parameters.getKindCase() != Parameters.KindCase.KIND_NOT_SET, "the parameters name no kind");
        if (parameters.hasArray()) {
            CellType unused = type(parameters.getArray().getTypecode());
        }
        if (parameters.hasValue()) {
            element(parameters, parameters.getValue().getInitial());
        }
        if (parameters.hasAttachment()) {
            value(parameters.getAttachment(), Limits.ATTACHMENT_BYTES);
        }
    }

    void check(Parameters container, Content content) {
        if (content instanceof Content.Entry line) {
            key(container, line.entry().getKey());
            value(line.entry().getValue(), valueBytes);
        } else if (content instanceof Content.Element line) {
            element(container, line.value());
        } else if (content instanceof Content.Range range) {
            ArrayParameters array = container.getArray();
            CellType type = type(array.getTypecode());
            require(array.hasInitial() || range.end() <= array.getLength(), "the cells end behind the array");
            for (long cell : range.cells().getIntegers().getValuesList()) {
                require(type.holds(cell, false), "a cell does not fit the typecode");
            }
        }
    }

    private void element(Parameters container, Value value) {
        if (container.hasSet()) {
            key(container, value);
            return;
        }
        value(value, valueBytes);
        String typecode = container.getValue().getTypecode();
        if (container.hasValue() && !typecode.equals("O")) {
            require(type(typecode).fit(value).value() != null, "the value does not fit the typecode " + typecode);
        }
    }

    private static CellType type(String typecode) {
        CellType type = CellType.of(typecode);
        if (type == null) {
            throw Fields.wrong(typecode, "a typecode");
        }
        return type;
    }

    private static void key(Parameters container, Value key) {
        requireNo(ValueRules.keyProblem(key));
        requireAtMost(Fingerprints.sizeWithout(key), Limits.KEY_BYTES, "bytes in a key");
        require(key.hasText() || !container.getDict().getSorted(), "a key of a sorted dict must be a text");
        if (container.hasNamespace()) {
            require(!key.getText().isEmpty() && !key.getText().startsWith("_"), "a name is empty, or begins with '_'");
            requireAtMost(key.getTextBytes().size(), Limits.NAME_BYTES, "bytes in a name");
        }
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

    private static void require(boolean condition, String problem) {
        requireNo(condition ? null : problem);
    }

    private static void requireNo(@Nullable String problem) {
        if (problem != null) {
            throw new IllegalArgumentException(problem);
        }
    }
}
