// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.namespace;

import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.NamespaceAnswer;
import io.holdfast.protocol.v1.NamespaceAttribute;
import io.holdfast.protocol.v1.NamespaceAttributes;
import io.holdfast.protocol.v1.NamespaceFound;
import io.holdfast.protocol.v1.NamespacePage;
import io.holdfast.protocol.v1.NamespaceQuery;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.core.Conditions;
import io.holdfast.statemachine.core.QueryRefusals;
import io.holdfast.statemachine.core.ReadContext;
import io.holdfast.statemachine.rows.NamespaceAttributeRow;
import io.holdfast.statemachine.rows.NamespaceRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.View;
import io.holdfast.statemachine.values.ValueWeight;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Answers queries for namespaces. */
public final class NamespaceQueryHandler {
    /** Rows that are read at once while a page is filled. */
    private static final int CHUNK_ROWS = 100;

    private NamespaceQueryHandler() {}

    static Answer.Builder answer(ReadContext context, NamespaceRow namespace, NamespaceQuery query) {
        return switch (query.getQuestionCase()) {
            case GET -> get(context.view(), namespace, query.getGet().getName());
            case CONTAINS ->
                contains(context.view(), namespace, query.getContains().getName());
            case PAGE -> page(context.view(), namespace, query.getPage());
            case QUESTION_NOT_SET -> QueryRefusals.unsupported();
        };
    }

    private static Answer.Builder get(View view, NamespaceRow namespace, String name) {
        Refusal refusal = AttributeNames.refusal(name);
        if (refusal != null) {
            return Answer.newBuilder().setRefused(refusal);
        }
        NamespaceAttributeRow attribute = find(view, namespace, name);
        NamespaceFound.Builder found = NamespaceFound.newBuilder();
        return answer(NamespaceAnswer.newBuilder()
                .setFound(attribute == null ? found : found.setValue(attribute.getValue())));
    }

    private static Answer.Builder contains(View view, NamespaceRow namespace, String name) {
        Refusal refusal = AttributeNames.refusal(name);
        return refusal != null
                ? Answer.newBuilder().setRefused(refusal)
                : answer(NamespaceAnswer.newBuilder().setContains(find(view, namespace, name) != null));
    }

    private static @Nullable NamespaceAttributeRow find(View view, NamespaceRow namespace, String name) {
        return view.get(
                NamespaceTables.NAMESPACE_ATTRIBUTES,
                NamespaceTables.NAMESPACE_ATTRIBUTES.key(namespace.getContents(), name));
    }

    private static Answer.Builder page(View view, NamespaceRow namespace, NamespacePage page) {
        if (page.getLimit() < 1 || page.getLimit() > Limits.PAGE_ROWS) {
            return QueryRefusals.refused(
                    RefusalCode.INVALID_ARGUMENT,
                    "A page must have 1 to " + Limits.PAGE_ROWS + " attributes, not " + page.getLimit() + ".");
        }
        NamespaceAttributes.Builder attributes = NamespaceAttributes.newBuilder();
        Key all = NamespaceTables.NAMESPACE_ATTRIBUTES.key(namespace.getContents());
        Key from = page.getAfter().isEmpty()
                ? all
                : NamespaceTables.NAMESPACE_ATTRIBUTES
                        .key(namespace.getContents(), page.getAfter())
                        .next();
        long bytes = 0;
        while (true) {
            int wanted = Math.min(CHUNK_ROWS, page.getLimit() - attributes.getAttributesCount());
            List<View.Row<NamespaceAttributeRow>> rows =
                    view.some(NamespaceTables.NAMESPACE_ATTRIBUTES, from, all.afterPrefix(), wanted);
            for (View.Row<NamespaceAttributeRow> row : rows) {
                NamespaceAttribute attribute = attribute(row, page.getNamesOnly());
                attributes.addAttributes(attribute);
                // The row contains the value, even if the page has only names.
                bytes += attribute.getNameBytes().size()
                        + ValueWeight.read(row.row().getValue());
                if (bytes >= Limits.PAGE_BYTES || attributes.getAttributesCount() == page.getLimit()) {
                    return answer(NamespaceAnswer.newBuilder().setAttributes(attributes.setNext(attribute.getName())));
                }
                from = row.key().next();
            }
            if (rows.isEmpty()) {
                return answer(NamespaceAnswer.newBuilder().setAttributes(attributes));
            }
        }
    }

    private static NamespaceAttribute attribute(View.Row<NamespaceAttributeRow> row, boolean nameOnly) {
        NamespaceAttribute.Builder attribute =
                NamespaceAttribute.newBuilder().setName(row.key().text(1));
        return nameOnly
                ? attribute.build()
                : attribute.setValue(row.row().getValue()).build();
    }

    private static Answer.Builder answer(NamespaceAnswer.Builder answer) {
        return Answer.newBuilder().setNamespace(answer);
    }

    /** Returns how a condition reads the answer; null if a transaction cannot contain the query. */
    public static Conditions.@Nullable Reading reading(NamespaceQuery query) {
        return query.hasGet() || query.hasContains() ? NamespaceQueryHandler::observed : null;
    }

    private static @Nullable Value observed(Answer.Builder answer, boolean ofRevision) {
        NamespaceAnswer namespace = answer.getNamespace();
        if (namespace.hasContains()) {
            return Conditions.of(namespace.getContains());
        }
        return namespace.getFound().hasValue() ? namespace.getFound().getValue() : null;
    }
}
