// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.access;

import io.holdfast.protocol.v1.InspectQuery;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.Right;
import io.holdfast.statemachine.rows.NameRow;
import io.holdfast.statemachine.rows.ObjectRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a caller has the rights for a query, and limits inspections and lists of names.
 *
 * @param inspectsValues tests whether the inspections of a kind contain values
 */
public record QueryCheck(ObjectRights rights, Predicate<Kind> inspectsValues) {
    /** Keys of the table NAMES from {@code from} (inclusive) to {@code to} (exclusive). */
    public record NameRange(Key from, Key to) {}

    /** Returns why the caller may not send the query; null if it may. */
    public @Nullable Refusal refusal(Query query, Call<?, ?> call) {
        if (rights.policy().isAdmin(rights.caller().user())) {
            return null;
        }
        if (query.hasInspect()) {
            return inspectRefusal(query.getInspect());
        }
        for (Call.Use use : call.uses()) {
            Refusal refusal = rights.refusal(use.right(), use.object());
            if (refusal != null) {
                return refusal;
            }
        }
        return null;
    }

    private @Nullable Refusal inspectRefusal(InspectQuery query) {
        if (query.getObject() != 0) {
            return mayInspect(query.getObject()) ? null : rights.refusal(Right.RIGHT_READ, query.getObject());
        }
        NameRow bound = rights.view().get(Tables.NAMES, Tables.NAMES.key(query.getName()));
        long user = rights.caller().user();
        boolean isAllowed = bound != null
                ? mayInspect(bound.getObject())
                : Stream.of(Right.RIGHT_READ, Right.RIGHT_WRITE, Right.RIGHT_MANAGE)
                        .anyMatch(right -> rights.policy().allows(user, right, query.getName()));
        return isAllowed ? null : rights.policy().denial(user, Right.RIGHT_READ, CommandCheck.quoted(query.getName()));
    }

    /** Allows the users of an object to inspect it, unless the inspection contains its values. */
    public boolean mayInspect(long object) {
        ObjectRow row = rights.row(object);
        boolean hasValues = row != null && inspectsValues.test(row.getKind());
        return rights.allows(Right.RIGHT_READ, object)
                || rights.allows(Right.RIGHT_MANAGE, object)
                || (!hasValues && rights.allows(Right.RIGHT_WRITE, object));
    }

    /** Returns the rows for an inspection. They name the clients of other users only for the right to manage. */
    public View viewForInspection(long object) {
        return rights.allows(Right.RIGHT_MANAGE, object)
                ? rights.view()
                : new AnonymizedView(rights.view(), rights.caller().user());
    }

    /** Returns the names to which the caller has any right, ordered by their beginnings. They may overlap. */
    public List<NameRange> visibleNames() {
        return rights.policy().grants(rights.caller().user()).stream()
                .map(grant -> {
                    Key from = Tables.NAMES.key(grant.getName());
                    return new NameRange(from, grant.getPrefix() ? from.afterPrefix() : from.next());
                })
                .sorted(Comparator.comparing(NameRange::from))
                .toList();
    }
}
