// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.namespace;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.statemachine.rows.NamespaceAttributeRow;
import io.holdfast.statemachine.rows.NamespaceRow;
import io.holdfast.statemachine.store.RowUsage;
import io.holdfast.statemachine.store.RowWeight;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.store.Table.Buffering;
import java.util.List;

/** Tables with the contents of namespaces. */
public final class NamespaceTables {
    /** Namespaces: {@code object -> NamespaceRow}. */
    public static final Table<NamespaceRow> NAMESPACES = Table.of(
                    36, "NAMESPACES", NamespaceRow.parser(), ClusterVersions.FIRST)
            .with(RowUsage.naming(11, List.of(NamespaceRow::getContents)), RowWeight.flat(), Buffering.CACHED);
    /** Attributes of namespaces: {@code contents | name -> NamespaceAttributeRow}. */
    public static final Table<NamespaceAttributeRow> NAMESPACE_ATTRIBUTES = Table.of(
                    37, "NAMESPACE_ATTRIBUTES", NamespaceAttributeRow.parser(), ClusterVersions.FIRST)
            .with(
                    RowUsage.of(
                            12, RowUsage.CONTENTS, (key, row) -> key.lengthAfter(1) + RowUsage.element(row.getValue())),
                    RowWeight.of(NamespaceAttributeRow::getValue),
                    Buffering.CACHED);

    private NamespaceTables() {}
}
