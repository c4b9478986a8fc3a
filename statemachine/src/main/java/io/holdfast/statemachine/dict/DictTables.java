// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.dict;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.statemachine.rows.DictEntryRow;
import io.holdfast.statemachine.rows.DictExpiryRow;
import io.holdfast.statemachine.rows.DictOrderRow;
import io.holdfast.statemachine.rows.DictRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.RowUsage;
import io.holdfast.statemachine.store.RowWeight;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.store.Table.Buffering;
import java.util.List;

/** Tables with the contents of dicts and sets. */
public final class DictTables {
    /** Dicts: {@code object -> DictRow}. */
    public static final Table<DictRow> DICTS = Table.of(23, "DICTS", DictRow.parser(), ClusterVersions.FIRST)
            .with(RowUsage.naming(4, List.of(DictRow::getContents)), RowWeight.flat(), Buffering.CACHED);
    /** Sets, whose elements are keys in DICT_ENTRIES and DICT_ORDER: {@code object -> DictRow}. */
    public static final Table<DictRow> SETS = Table.of(100, "SETS", DictRow.parser(), ClusterVersions.SETS)
            .with(RowUsage.naming(5, List.of(DictRow::getContents)), RowWeight.flat(), Buffering.CACHED);
    /** Entries of dicts by key: {@code contents | key -> DictEntryRow}. See {@code DictKeys} for aliases. */
    public static final Table<DictEntryRow> DICT_ENTRIES = Table.of(
                    24, "DICT_ENTRIES", DictEntryRow.parser(), ClusterVersions.FIRST)
            .with(
                    RowUsage.of(6, RowUsage.CONTENTS, DictTables::usage),
                    RowWeight.of(DictEntryRow::getValue),
                    Buffering.CACHED);
    /** Keys of dicts in insertion order: {@code contents | order -> DictOrderRow}. */
    public static final Table<DictOrderRow> DICT_ORDER = Table.of(
                    25, "DICT_ORDER", DictOrderRow.parser(), ClusterVersions.FIRST)
            .with(RowUsage.none(), RowWeight.of(DictOrderRow::getKey), Buffering.SPARSE);
    /** Keys of dict entries that expire, ordered by deadline: {@code contents | deadline | order -> DictExpiryRow}. */
    public static final Table<DictExpiryRow> DICT_EXPIRIES = Table.of(
                    40, "DICT_EXPIRIES", DictExpiryRow.parser(), ClusterVersions.FIRST)
            .with(RowUsage.none(), RowWeight.of(DictExpiryRow::getKey), Buffering.CACHED);

    private DictTables() {}

    private static long usage(Key key, DictEntryRow entry) {
        return key.lengthAfter(1) + entry.getOriginalBytes() + RowUsage.element(entry.getValue());
    }
}
