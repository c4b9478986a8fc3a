// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.access;

import com.google.protobuf.MessageLite;
import io.holdfast.statemachine.rows.SessionRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.store.View;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** View in which {@link #get} returns the sessions of other users without the names of their clients and hosts. */
record AnonymizedView(View rows, long user) implements View {
    @Override
    @SuppressWarnings("unchecked") // the type of the row does not change
    public <R extends MessageLite> @Nullable R get(Table<R> table, Key key) {
        R row = rows.get(table, key);
        return row instanceof SessionRow session && session.getUser() != user
                ? (R) session.toBuilder().clearClientName().clearHost().build()
                : row;
    }

    @Override
    public int version() {
        return rows.version();
    }

    @Override
    public <R extends MessageLite> List<Row<R>> scan(Table<R> table, Key from, Key to, int limit, long maxBytes) {
        return rows.scan(table, from, to, limit, maxBytes);
    }

    @Override
    public <R extends MessageLite> @Nullable Row<R> last(Table<R> table, Key from, Key to) {
        return rows.last(table, from, to);
    }
}
