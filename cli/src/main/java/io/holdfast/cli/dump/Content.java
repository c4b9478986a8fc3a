// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.dump;

import io.holdfast.protocol.v1.Cells;
import io.holdfast.protocol.v1.MapEntry;
import io.holdfast.protocol.v1.Value;
import java.util.List;

/** A line with contents of a container. */
sealed interface Content {
    /** An entry of a dict or namespace; the TTL is 0 if it has none. */
    record Entry(MapEntry entry, long ttlNanos) implements Content {}

    /** The content of a value, set, list or queue; the delay is 0 if it has none. */
    record Element(Value value, long delayNanos) implements Content {}

    /** Neighbouring cells of an array. */
    record Range(long index, long end, Cells cells) implements Content {
        boolean isZero() {
            return cells.getIntegers().getValuesList().stream().allMatch(cell -> cell == 0)
                    && cells.getUnsigned().getValuesList().stream().allMatch(cell -> cell == 0)
                    && cells.getReals().getValuesList().stream().allMatch(cell -> Double.doubleToRawLongBits(cell) == 0)
                    && cells.getText().chars().allMatch(cell -> cell == 0);
        }
    }

    /** The shutdown of a queue. */
    record Shutdown() implements Content {}

    /** Takes the fields of a line. */
    static Content read(Target container, Fields fields, ValueReader values) {
        return switch (container.parameters.getKindCase()) {
            case VALUE, SET, LIST -> new Element(values.read(fields.take("value")), 0);
            case DICT -> new Entry(values.entry(fields), fields.nanos("ttl"));
            case NAMESPACE ->
                new Entry(
                        MapEntry.newBuilder()
                                .setKey(values.read(fields.text("key")))
                                .setValue(values.read(fields.take("value")))
                                .build(),
                        0);
            case QUEUE ->
                fields.has("shutdown") && fields.flag("shutdown")
                        ? new Shutdown()
                        : new Element(values.read(fields.take("value")), fields.nanos("delay"));
            case ARRAY -> {
                long index = fields.number("index");
                List<?> cells = fields.list("cells");
                yield new Range(
                        index,
                        index + cells.size(),
                        values.cells(container.parameters.getArray().getTypecode(), cells));
            }
            default -> throw Fields.wrong(container.label, "a container");
        };
    }
}
