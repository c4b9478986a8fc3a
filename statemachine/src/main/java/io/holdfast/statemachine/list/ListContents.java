// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.list;

import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.ListPage;
import io.holdfast.protocol.v1.MapEntry;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.contents.ContentAdapter;
import io.holdfast.statemachine.store.RowUsage;
import java.util.List;

/** The elements of a list, by their indexes. */
public final class ListContents extends ContentAdapter {
    public ListContents(Source source) {
        super(source, Shape.SEQUENCE, Limits.BULK_VALUES);
    }

    @Override
    public Page page(String after, int limit) {
        var page = ListPage.newBuilder().setSkip(position(after)).setLimit(limit);
        var answer = ask(query -> query.getListBuilder().setObject(id).setPage(page));
        var found = answer.getList().getElements();
        long end = page.getSkip() + found.getElementsCount();
        return new Page(numbered(page.getSkip(), found.getElementsList()), end < found.getTotal() ? end : 0);
    }

    @Override
    public void get(Query.Builder query, Value key) {
        query.getListBuilder().setObject(id).getGetBuilder().setIndex(index(key));
    }

    @Override
    public void put(Command.Builder command, Value key, Value value, long nanos) {
        var set = command.getListBuilder().setObject(id).getSetBuilder();
        set.setIndex(index(key)).setValue(value);
    }

    @Override
    public void remove(Command.Builder command, Value key) {
        command.getListBuilder().setObject(id).getPopBuilder().setIndex(index(key));
    }

    @Override
    public void clear(Command.Builder command) {
        command.getListBuilder().setObject(id).getClearBuilder();
    }

    @Override
    public long usage(Entry entry) {
        return RowUsage.ELEMENT_BYTES + entry.value().getSerializedSize();
    }

    @Override
    public void load(Command.Builder command, List<MapEntry> entries, long nanos, boolean isNew) {
        var extend = command.getListBuilder().setObject(id).getExtendBuilder();
        entries.forEach(entry -> extend.addValues(entry.getValue()));
    }
}
