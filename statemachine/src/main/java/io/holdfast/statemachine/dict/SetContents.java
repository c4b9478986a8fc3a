// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.dict;

import io.holdfast.protocol.Batch;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.MapEntry;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.SetPage;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.contents.ContentAdapter;
import io.holdfast.statemachine.store.RowUsage;
import io.holdfast.statemachine.values.ValueRules;
import java.util.List;
import java.util.Optional;

/** The elements of a set. */
public final class SetContents extends ContentAdapter {
    public SetContents(Source source) {
        super(source, Shape.SET, Batch.KEYS);
    }

    @Override
    public Page page(String after, int limit) {
        var page = SetPage.newBuilder().setAfter(position(after)).setLimit(limit);
        var answer = ask(query -> query.getSetBuilder().setObject(id).setPage(page));
        var found = answer.getSet().getElements();
        return new Page(found.getElementsList().stream().map(each -> new Entry(each, each, 0)), found.getNext());
    }

    @Override
    public Optional<Entry> find(Value key) {
        boolean exists = ask(query -> get(query, key)).getSet().getContains();
        return exists ? Optional.of(new Entry(key, key, 0)) : Optional.empty();
    }

    @Override
    public void get(Query.Builder query, Value key) {
        query.getSetBuilder().setObject(id).getContainsBuilder().setElement(key);
    }

    @Override
    public void put(Command.Builder command, Value key, Value value, long nanos) {
        command.getSetBuilder().setObject(id).getUpdateBuilder().addAdd(value);
    }

    @Override
    public void remove(Command.Builder command, Value key) {
        command.getSetBuilder().setObject(id).getUpdateBuilder().addRemove(key);
    }

    @Override
    public void clear(Command.Builder command) {
        command.getSetBuilder().setObject(id).getUpdateBuilder().setClear(true);
    }

    @Override
    public long usage(Entry entry) {
        return ValueRules.keyBytes(entry.value()).length + RowUsage.element(Value.getDefaultInstance());
    }

    @Override
    public void load(Command.Builder command, List<MapEntry> entries, long nanos, boolean isNew) {
        entries.forEach(entry -> put(command, entry.getValue(), entry.getValue(), nanos));
    }
}
