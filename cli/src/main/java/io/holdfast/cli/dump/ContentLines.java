// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.dump;

import io.holdfast.server.json.Fields;
import io.holdfast.server.json.ValueReader;
import io.holdfast.server.json.ValueWriter;
import io.holdfast.statemachine.contents.ContentAdapter;
import io.holdfast.statemachine.contents.ContentAdapter.Entry;
import io.holdfast.statemachine.contents.ContentAdapter.Shape;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.LongFunction;

/** Converts between the entries of a container and the lines of a dump. */
record ContentLines(ContentAdapter contents) {
    Map<String, Object> write(Entry entry, LongFunction<String> labels) {
        if (entry.isShutdown()) {
            return Map.of("shutdown", true);
        }
        Map<String, Object> line = new LinkedHashMap<>();
        if (hasKey()) {
            line.put(hasCells() ? "index" : "key", ValueWriter.exact(entry.key(), labels));
        }
        line.put(hasCells() ? "cells" : "value", ValueWriter.exact(entry.value(), labels));
        if (entry.facts().getLeftNanos() != 0) {
            line.put(time(), Duration.ofNanos(entry.facts().getLeftNanos()));
        }
        return Collections.unmodifiableMap(line);
    }

    Entry read(Fields fields, ValueReader values) {
        if (fields.has("shutdown") && contents.options().contains("shutdown") && fields.flag("shutdown")) {
            return ContentAdapter.SHUTDOWN;
        }
        return new Entry(
                values.read(hasKey() ? fields.take(hasCells() ? "index" : "key") : 0),
                values.read(fields.take(hasCells() ? "cells" : "value")),
                contents.options().contains(time()) ? fields.nanos(time()) : 0);
    }

    private boolean hasKey() {
        return contents.shape == Shape.MAP || hasCells();
    }

    private boolean hasCells() {
        return contents.shape == Shape.CELLS;
    }

    private String time() {
        return contents.options().contains("delay") ? "delay" : "ttl";
    }
}
