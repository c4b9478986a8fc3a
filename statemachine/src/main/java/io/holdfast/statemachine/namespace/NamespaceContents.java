// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.namespace;

import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.NamespacePage;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.contents.ContentAdapter;
import java.util.Optional;

/** The attributes of a namespace. */
public final class NamespaceContents extends ContentAdapter {
    public NamespaceContents(Source source) {
        super(source, Shape.MAP, 1);
    }

    @Override
    public Page page(String after, int limit) {
        var page = NamespacePage.newBuilder().setAfter(after).setLimit(limit);
        var answer = ask(query -> query.getNamespaceBuilder().setObject(id).setPage(page));
        var found = answer.getNamespace().getAttributes();
        var entries = found.getAttributesList().stream().map(it -> new Entry(text(it.getName()), it.getValue(), 0));
        return new Page(entries.toList(), found.getNext());
    }

    @Override
    public Optional<Entry> find(Value key) {
        var found = ask(query -> get(query, key)).getNamespace().getFound();
        return found.hasValue() ? Optional.of(new Entry(key, found.getValue(), 0)) : Optional.empty();
    }

    @Override
    public void get(Query.Builder query, Value key) {
        query.getNamespaceBuilder().setObject(id).getGetBuilder().setName(name(key));
    }

    @Override
    public void put(Command.Builder command, Value key, Value value, long nanos) {
        var set = command.getNamespaceBuilder().setObject(id).getSetBuilder();
        set.setName(name(key)).setValue(value);
    }

    @Override
    public void remove(Command.Builder command, Value key) {
        command.getNamespaceBuilder().setObject(id).getDeleteBuilder().setName(name(key));
    }

    @Override
    public long usage(Entry entry) {
        return entry.key().getTextBytes().size() + super.usage(entry);
    }

    @Override
    public void check(Entry entry) {
        String name = name(entry.key());
        require(!name.isEmpty() && !name.startsWith("_"), "a name is empty, or begins with '_'");
        int bytes = entry.key().getTextBytes().size();
        require(bytes <= Limits.NAME_BYTES, "a name has more than " + Limits.NAME_BYTES + " bytes");
    }

    private static String name(Value key) {
        require(key.hasText(), "The name of an attribute must be a text in double quotes.");
        return key.getText();
    }
}
