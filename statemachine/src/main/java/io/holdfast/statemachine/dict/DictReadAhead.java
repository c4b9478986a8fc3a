// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.dict;

import io.holdfast.protocol.v1.DictCommand;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.log.LogItem;
import io.holdfast.statemachine.rows.DictRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.Rows;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads the rows for commands that name one simple key. The commands are not checked yet. */
public final class DictReadAhead {
    private DictReadAhead() {}

    private record Target(Key head, Value key) {}

    /** Reads the head rows first, because the row keys of the entries follow from them. */
    public static void read(Rows rows, List<LogItem> items) {
        List<Target> targets = new ArrayList<>(items.size());
        Map<Key, @Nullable DictRow> heads = new LinkedHashMap<>(2 * items.size());
        for (LogItem item : items) {
            DictCommand command = item.getCommand().getCommand().getDict();
            Value key = keyOf(command);
            if (key.hasText() || key.hasInteger() || key.hasBinary()) {
                Key head = DictTables.DICTS.key(command.getObject());
                targets.add(new Target(head, key));
                heads.put(head, null);
            }
        }
        rows.readAhead(new ArrayList<>(heads.keySet()));
        // A head row that is loaded twice, here and by its command, would enter the cache as a popular one.
        heads.replaceAll((head, none) -> rows.uncounted(() -> rows.getOnce(DictTables.DICTS, head)));
        List<Key> entries = new ArrayList<>(targets.size());
        for (Target target : targets) {
            DictRow dict = heads.get(target.head);
            if (dict != null) {
                entries.add(DictKeys.entry(dict, target.key));
            }
        }
        rows.readAhead(entries);
    }

    private static Value keyOf(DictCommand command) {
        return switch (command.getOperationCase()) {
            case PUT -> command.getPut().getKey();
            case PUT_IF_ABSENT -> command.getPutIfAbsent().getKey();
            case REMOVE -> command.getRemove().getKey();
            case REPLACE -> command.getReplace().getKey();
            case CLEAR, POP_ITEM, UPDATE, OPERATION_NOT_SET -> Value.getDefaultInstance();
        };
    }
}
