// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.namespace;

import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.Inspection;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.NamespaceCommand;
import io.holdfast.protocol.v1.NamespaceDelete;
import io.holdfast.protocol.v1.NamespaceInspection;
import io.holdfast.protocol.v1.NamespaceQuery;
import io.holdfast.protocol.v1.NamespaceSet;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.statemachine.core.ApplyContext;
import io.holdfast.statemachine.core.CommandOutcome;
import io.holdfast.statemachine.core.Contents;
import io.holdfast.statemachine.core.ReadContext;
import io.holdfast.statemachine.core.ReferencePage;
import io.holdfast.statemachine.core.SweepProgress;
import io.holdfast.statemachine.core.TypedMachine;
import io.holdfast.statemachine.rows.NamespaceRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.View;
import io.holdfast.statemachine.values.ValueRules;
import org.jspecify.annotations.Nullable;

/** Rules of Namespace: attributes, which are values under names. They are in a table of their own, ordered by name. */
public final class NamespaceMachine extends TypedMachine<NamespaceRow, NamespaceCommand> {
    public NamespaceMachine() {
        super(
                Kind.KIND_NAMESPACE,
                NamespaceTables.NAMESPACES,
                NamespaceCommand::getObject,
                NamespaceTables.NAMESPACE_ATTRIBUTES);
    }

    @Override
    protected CommandOutcome apply(
            ApplyContext context, ObjectId object, NamespaceRow namespace, NamespaceCommand command) {
        NamespaceEditor attributes = new NamespaceEditor(context, object, namespace);
        return switch (command.getOperationCase()) {
            case SET -> set(context, attributes, command.getSet());
            case DELETE -> delete(attributes, command.getDelete());
            case OPERATION_NOT_SET -> CommandOutcome.unsupported();
        };
    }

    private static CommandOutcome set(ApplyContext context, NamespaceEditor attributes, NamespaceSet command) {
        Refusal refusal = AttributeNames.refusal(command.getName());
        if (refusal != null) {
            return new CommandOutcome.Refused(refusal);
        }
        String problem = ValueRules.problem(command.getValue());
        if (problem != null) {
            return CommandOutcome.malformed(problem);
        }
        CommandOutcome missing = context.references().refusal(command.getValue());
        if (missing != null) {
            return missing;
        }
        attributes.set(command.getName(), command.getValue());
        return CommandOutcome.acknowledged();
    }

    private static CommandOutcome delete(NamespaceEditor attributes, NamespaceDelete command) {
        Refusal refusal = AttributeNames.refusal(command.getName());
        return refusal != null
                ? new CommandOutcome.Refused(refusal)
                : CommandOutcome.decided(attributes.delete(command.getName()));
    }

    @Override
    public @Nullable CommandOutcome create(ApplyContext context, ObjectId object, Parameters parameters) {
        insert(
                context,
                object,
                NamespaceRow.newBuilder().setContents(context.revision()).build());
        return null;
    }

    @Override
    public boolean destroy(ApplyContext context, ObjectId object) {
        attributes(context, object).abandon();
        delete(context, object);
        return false;
    }

    @Override
    public ReferencePage trace(View view, ObjectId object, @Nullable Key from, int limit) {
        Key all = NamespaceTables.NAMESPACE_ATTRIBUTES.key(require(view, object).getContents());
        return ReferencePage.of(
                view,
                NamespaceTables.NAMESPACE_ATTRIBUTES,
                all,
                from,
                limit,
                row -> ValueRules.references(row.getValue()));
    }

    @Override
    public void releaseContents(ApplyContext context, ObjectId object) {
        attributes(context, object).clear();
    }

    private NamespaceEditor attributes(ApplyContext context, ObjectId object) {
        return new NamespaceEditor(context, object, require(context.rows(), object));
    }

    @Override
    public SweepProgress sweep(ApplyContext context, Contents contents, long number, @Nullable Key from, int limit) {
        return NamespaceEditor.sweep(context, number, from, limit);
    }

    /** Answers a query for a namespace. */
    public Answer.Builder answer(ReadContext context, NamespaceQuery query) {
        return answer(context, query.getObject(), row -> NamespaceQueryHandler.answer(context, row, query));
    }

    @Override
    protected void inspect(
            ReadContext context, ObjectId object, NamespaceRow namespace, Inspection.Builder inspection) {
        inspection.setNamespace(NamespaceInspection.newBuilder().setSize(namespace.getSize()));
    }

    @Override
    public boolean mayExpire() {
        return true;
    }
}
