// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.store;

import com.google.protobuf.AbstractParser;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Empty;
import com.google.protobuf.ExtensionRegistryLite;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import java.util.List;

/** Reads the keys of a table without parsing its rows. Parsing them would take almost half of the time of a world. */
public final class KeyScan {
    private static final Parser<MessageLite> SKIP = new AbstractParser<>() {
        @Override
        public MessageLite parsePartialFrom(CodedInputStream input, ExtensionRegistryLite extensions) {
            return Empty.getDefaultInstance();
        }
    };

    private KeyScan() {}

    /** Returns all keys of the table, in their order. */
    public static List<Key> keys(View view, Table<?> table) {
        return view
                .scan(new Table<>(table.prefix(), table.name(), SKIP, table.since()), table.key(), Integer.MAX_VALUE)
                .stream()
                .map(View.Row::key)
                .toList();
    }
}
