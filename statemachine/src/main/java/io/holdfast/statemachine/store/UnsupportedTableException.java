// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.store;

/** Thrown for a write to a table that the cluster version does not have yet. The store is unchanged. */
public final class UnsupportedTableException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    UnsupportedTableException(Table<?> table, int version) {
        super("the table " + table + " needs cluster version " + table.since() + ", but the version is " + version);
    }
}
