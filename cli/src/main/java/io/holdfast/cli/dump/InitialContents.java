// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.dump;

import io.holdfast.protocol.v1.MapEntry;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.statemachine.contents.ContentAdapter;
import io.holdfast.statemachine.contents.ContentAdapter.Entry;
import io.holdfast.statemachine.store.RowUsage;
import io.holdfast.statemachine.values.ValueRules;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The contents of new objects that the user may not write. Some kinds can get them with their creation. */
final class InitialContents {
    /** Bound on the encoded entries of all objects together. */
    private static final long MAX_BYTES = 16 << 20;

    private final int valueBytes;
    private final Map<String, Parameters> byName = new HashMap<>();
    private final List<Entry> entries = new ArrayList<>();
    private Runnable finish = () -> {};
    private long bytes;

    InitialContents(int valueBytes) {
        this.valueBytes = valueBytes;
    }

    /** Collects an entry of the current container, or throws because it needs the right to write. */
    void add(Target container, ContentAdapter contents, Entry entry) {
        var pair = MapEntry.newBuilder().setKey(entry.key()).setValue(entry.value());
        if (ContentAdapter.build(it -> contents.load(it, List.of(pair.build()), 0, true))
                .isEmpty()) {
            return;
        }
        bytes += RowUsage.element(entry.value()) + container.label.length();
        // The ids of new objects, which are negative here, are not known at the creation.
        if (bytes > MAX_BYTES || ValueRules.references(entry.value()).stream().anyMatch(id -> id.value() < 0)) {
            throw container.lacks("write");
        }
        entries.add(entry);
        finish = () -> {
            Parameters.Builder parameters = container.parameters.toBuilder();
            int size = contents.setInitial(parameters, entries);
            if (size < 0 || size > valueBytes || byName.put(container.label, parameters.build()) != null) {
                throw container.lacks("write");
            }
        };
    }

    /** Ends the current container, or throws because it needs the right to write. */
    void finish() {
        if (!entries.isEmpty()) {
            finish.run();
            entries.clear();
        }
    }

    boolean has(String name) {
        return byName.containsKey(name);
    }

    /** Returns the parameters with the initial content of the name, if it has one. */
    Parameters addTo(String name, Parameters given) {
        Parameters full = byName.get(name);
        if (full == null) {
            return given;
        }
        return given.hasAttachment()
                ? full.toBuilder().setAttachment(given.getAttachment()).build()
                : full;
    }
}
