// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.dict;

import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.DictAnswer;
import io.holdfast.protocol.v1.DictEntries;
import io.holdfast.protocol.v1.DictPage;
import io.holdfast.protocol.v1.Inspection;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.MapEntry;
import io.holdfast.protocol.v1.NullValue;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.protocol.v1.SetAnswer;
import io.holdfast.protocol.v1.SetCommand;
import io.holdfast.protocol.v1.SetElements;
import io.holdfast.protocol.v1.SetInspection;
import io.holdfast.protocol.v1.SetQuery;
import io.holdfast.protocol.v1.SetReply;
import io.holdfast.protocol.v1.SetUpdate;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.core.ApplyContext;
import io.holdfast.statemachine.core.CommandOutcome;
import io.holdfast.statemachine.core.Conditions;
import io.holdfast.statemachine.core.Contents;
import io.holdfast.statemachine.core.EntryContext;
import io.holdfast.statemachine.core.QueryRefusals;
import io.holdfast.statemachine.core.ReadContext;
import io.holdfast.statemachine.core.TypedMachine;
import io.holdfast.statemachine.core.WeightLimit;
import io.holdfast.statemachine.rows.DictEntryRow;
import io.holdfast.statemachine.rows.DictRow;
import io.holdfast.statemachine.store.View;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Rules of Set. A set is stored as a dict whose values are null, so it shares the rows, the sweep, the usage and the
 * events of dicts. Only its head row has a table of its own, so that no command to a dict finds it.
 */
public final class SetMachine extends TypedMachine<DictRow, SetCommand> {
    private static final Value NULL =
            Value.newBuilder().setNull(NullValue.NULL_VALUE).build();

    public SetMachine() {
        super(Kind.KIND_SET, DictTables.SETS, SetCommand::getObject);
    }

    @Override
    protected CommandOutcome apply(ApplyContext context, ObjectId object, DictRow set, SetCommand command) {
        SetReply.Builder reply = SetReply.newBuilder().setVersion(set.getVersion());
        if (command.hasIfVersion() && command.getIfVersion() != set.getVersion()) {
            return new CommandOutcome.Done(Reply.newBuilder().setSet(reply));
        }
        DictEditor elements = new DictEditor(context, DictTables.SETS, object, set);
        CommandOutcome refusal = switch (command.getOperationCase()) {
            case UPDATE -> update(context, elements, command.getUpdate());
            case POP -> {
                MapEntry last = elements.pop(false);
                if (last != null) {
                    reply.setPopped(last.getKey());
                }
                yield null;
            }
            case OPERATION_NOT_SET -> CommandOutcome.unsupported();
        };
        if (refusal != null) {
            return refusal;
        }
        DictRow after = elements.row();
        long added = after.getLastOrder() - set.getLastOrder(); // each new element takes the next order
        long removed = set.getSize() + added - after.getSize();
        if (added > 0 || removed > 0) {
            reply.setAdded(added).setRemoved(removed).setVersion(context.revision());
            write(
                    context,
                    object,
                    after.toBuilder().setVersion(context.revision()).build());
        }
        return new CommandOutcome.Done(Reply.newBuilder().setSet(reply.setDone(true)));
    }

    /** Applies the update, or returns its refusal. */
    private static @Nullable CommandOutcome update(ApplyContext context, DictEditor elements, SetUpdate update) {
        List<Value> all = new ArrayList<>(update.getRemoveList());
        all.addAll(update.getAddList());
        for (Value element : all) {
            CommandOutcome refusal = DictMachine.refusal(elements, element);
            if (refusal != null) {
                return refusal;
            }
        }
        EntryContext.Savepoint before = context.savepoint();
        if (update.getClear()) {
            elements.clear();
        }
        WeightLimit found = new WeightLimit(context);
        for (int i = 0; i < all.size(); i++) {
            // A fingerprint of a few bytes can name a large element, which the size of the command does not bound.
            Value element = DictKeys.stored(context.rows(), elements.row(), all.get(i));
            CommandOutcome tooHeavy =
                    element.getSerializedSize() > all.get(i).getSerializedSize() ? found.add(element) : null;
            if (tooHeavy != null) {
                context.rollback(before);
                return tooHeavy;
            }
            DictEntryRow entry = elements.find(element);
            boolean isRemoval = i < update.getRemoveCount();
            if (isRemoval && entry != null) {
                elements.remove(element, entry);
            } else if (!isRemoval && entry == null) {
                elements.put(element, NULL, 0, null, null);
            }
        }
        return null;
    }

    @Override
    public @Nullable CommandOutcome create(ApplyContext context, ObjectId object, Parameters parameters) {
        insert(
                context,
                object,
                DictRow.newBuilder().setContents(context.revision()).build());
        return null;
    }

    @Override
    public boolean destroy(ApplyContext context, ObjectId object) {
        context.sweeps().add(Contents.DICT, require(context.rows(), object).getContents());
        delete(context, object);
        return false;
    }

    /** Answers a query for a set. */
    public Answer.Builder answer(ReadContext context, SetQuery query) {
        return answer(context, query.getObject(), set -> answer(context.view(), set, query));
    }

    private static Answer.Builder answer(View view, DictRow set, SetQuery query) {
        SetAnswer.Builder answer = SetAnswer.newBuilder().setVersion(set.getVersion());
        return switch (query.getQuestionCase()) {
            case SIZE -> Answer.newBuilder().setSet(answer.setSize(set.getSize()));
            case CONTAINS ->
                converted(
                        DictQueryHandler.containsKey(
                                view, set, query.getContains().getElement()),
                        dict -> answer.setContains(dict.getContains()));
            case PAGE -> {
                DictPage page = DictPage.newBuilder()
                        .setAfter(query.getPage().getAfter())
                        .setLimit(query.getPage().getLimit())
                        .build();
                yield converted(
                        DictQueryHandler.page(view, set, page), dict -> answer.setElements(keys(dict.getEntries())));
            }
            case QUESTION_NOT_SET -> QueryRefusals.unsupported();
        };
    }

    private static Answer.Builder converted(Answer.Builder ofDict, Function<DictAnswer, SetAnswer.Builder> convert) {
        return ofDict.hasRefused() ? ofDict : Answer.newBuilder().setSet(convert.apply(ofDict.getDict()));
    }

    private static SetElements.Builder keys(DictEntries page) {
        SetElements.Builder elements = SetElements.newBuilder().setNext(page.getNext());
        page.getEntriesList().forEach(entry -> elements.addElements(entry.getKey()));
        return elements;
    }

    /** Returns how a condition reads the answer; null if a transaction cannot contain the query. */
    public static Conditions.@Nullable Reading reading(SetQuery query) {
        return query.hasContains() || query.hasSize() ? SetMachine::observed : null;
    }

    private static Value observed(Answer.Builder answer, boolean ofRevision) {
        SetAnswer set = answer.getSet();
        return set.hasSize()
                ? Conditions.of(ofRevision ? set.getVersion() : set.getSize())
                : Conditions.of(set.getContains());
    }

    @Override
    protected void inspect(ReadContext context, ObjectId object, DictRow set, Inspection.Builder inspection) {
        inspection.setSet(SetInspection.newBuilder().setSize(set.getSize()));
    }

    @Override
    public boolean hasOnlyBoundEntries() {
        return true;
    }

    @Override
    public boolean mayExpire() {
        return true;
    }
}
