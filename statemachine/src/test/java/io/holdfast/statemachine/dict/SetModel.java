// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.dict;

import static io.holdfast.statemachine.world.Violation.unless;

import com.google.protobuf.MessageLite;
import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.protocol.v1.SetAnswer;
import io.holdfast.protocol.v1.SetCommand;
import io.holdfast.protocol.v1.SetElements;
import io.holdfast.protocol.v1.SetQuery;
import io.holdfast.protocol.v1.SetReply;
import io.holdfast.protocol.v1.SetSize;
import io.holdfast.protocol.v1.SetUpdate;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.TestValues;
import io.holdfast.statemachine.rows.DictRow;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.store.View;
import io.holdfast.statemachine.world.Invariant;
import io.holdfast.statemachine.world.ObjectModel;
import io.holdfast.statemachine.world.Observation;
import io.holdfast.statemachine.world.SeededRandom;
import io.holdfast.statemachine.world.WorldModel;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Model of a set: its elements in insertion order, by their texts. */
final class SetModel extends ObjectModel {
    private final Map<String, Value> elements = new LinkedHashMap<>();
    private long version;
    private long contents;

    SetModel(long id, Parameters parameters) {
        super(id, Kind.KIND_SET, parameters);
        contents = id;
    }

    long version() {
        return version;
    }

    @Override
    public Object watched() {
        return elements.keySet().stream().collect(Collectors.toMap(key -> key, key -> TestValues.value("null")));
    }

    @Override
    public void apply(WorldModel world, Command command) {
        SetCommand operation = command.getSet();
        SetUpdate update = operation.getUpdate();
        if (operation.hasIfVersion() && operation.getIfVersion() != version) {
            world.done(Reply.newBuilder().setSet(SetReply.newBuilder().setVersion(version)));
            return;
        }
        if (Stream.concat(update.getRemoveList().stream(), update.getAddList().stream())
                .anyMatch(CanonicalText::isBadKey)) {
            world.refused(RefusalCode.INVALID_ARGUMENT);
            return;
        }
        boolean isCleared = update.getClear() && !elements.isEmpty();
        SetReply.Builder reply = change(world, operation);
        boolean isChange = reply.getAdded() + reply.getRemoved() > 0;
        world.done(
                reported -> Reply.newBuilder().setSet(reply.setVersion(isChange ? reported.getRevision() : version)));
        version = isChange ? world.lastRevision() : version;
        contents = isCleared ? world.lastRevision() : contents;
    }

    private SetReply.Builder change(WorldModel world, SetCommand command) {
        SetReply.Builder reply = SetReply.newBuilder().setDone(true);
        int before = elements.size();
        if (command.hasPop() && before > 0) {
            reply.setPopped(elements.remove(List.copyOf(elements.keySet()).get(before - 1)));
        }
        if (command.getUpdate().getClear()) {
            destroy(world);
        }
        command.getUpdate().getRemoveList().forEach(each -> elements.remove(CanonicalText.text(each)));
        long kept = elements.size();
        command.getUpdate().getAddList().forEach(each -> elements.putIfAbsent(CanonicalText.text(each), each));
        return reply.setRemoved(before - kept).setAdded(elements.size() - kept);
    }

    @Override
    public void destroy(WorldModel world) {
        if (!elements.isEmpty()) {
            world.sweepLater(List.of());
        }
        elements.clear();
    }

    @Override
    public void check(View view, WorldModel world) {
        DictRow row = view.require(DictTables.SETS, DictTables.SETS.key(id));
        List<Value> stored = rows(view, DictTables.DICT_ORDER).stream()
                .map(each -> each.row().getKey())
                .toList();
        boolean isRight = stored.equals(List.copyOf(elements.values()))
                && rows(view, DictTables.DICT_ENTRIES).size() == elements.size()
                && row.getSize() == elements.size()
                && row.getVersion() == version;
        unless(isRight, Invariant.SEMANTICS, "set %s has %s and %s, not %s", id, row, stored, elements);
    }

    @Override
    public void checkGone(View view) {
        boolean isGone = view.get(DictTables.SETS, DictTables.SETS.key(id)) == null
                && rows(view, DictTables.DICT_ORDER).isEmpty()
                && rows(view, DictTables.DICT_ENTRIES).isEmpty();
        unless(isGone, Invariant.NOTHING_LEFT, "set %s", id);
    }

    private <R extends MessageLite> List<View.Row<R>> rows(View view, Table<R> table) {
        return view.scan(table, table.key(contents), Integer.MAX_VALUE);
    }

    @Override
    public Query.Builder question(SeededRandom random) {
        SetQuery.Builder query = SetQuery.newBuilder().setObject(id);
        switch (random.below(3)) {
            case 0 -> query.getContainsBuilder().setElement(DictGenerator.key(random, false));
            case 1 -> query.setSize(SetSize.getDefaultInstance());
            default -> query.getPageBuilder().setLimit(random.between(1, 9));
        }
        return Query.newBuilder().setSet(query);
    }

    @Override
    public void checkAnswer(Query query, Answer answer, WorldModel world) {
        SetQuery question = query.getSet();
        boolean isBad = question.hasContains()
                && CanonicalText.isBadKey(question.getContains().getElement());
        boolean isRight = isBad
                ? answer.getRefused().getCode() == RefusalCode.INVALID_ARGUMENT
                : (answer.hasSet() && answer.getSet().getVersion() == version && isRight(question, answer.getSet()));
        unless(isRight, Invariant.SEMANTICS, "set %s: %s to %s", id, answer, query);
    }

    private boolean isRight(SetQuery query, SetAnswer answer) {
        if (!query.hasPage()) {
            return query.hasSize() ? answer.getSize() == elements.size() : answer.getContains() == contains(query);
        }
        int limit = query.getPage().getLimit();
        SetElements page = answer.getElements();
        return page.getElementsList()
                        .equals(elements.values().stream().limit(limit).toList())
                && (page.getNext() == 0 ? elements.size() <= limit : elements.size() >= limit);
    }

    private boolean contains(SetQuery query) {
        return elements.containsKey(CanonicalText.text(query.getContains().getElement()));
    }

    @Override
    public Observation observe(Query query, boolean ofRevision) {
        return query.getSet().hasSize()
                ? Observation.of(ofRevision ? version : elements.size())
                : Observation.of(contains(query.getSet()));
    }
}
