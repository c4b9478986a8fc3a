// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.value;

import io.holdfast.protocol.Fingerprints;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.cells.CellType;
import io.holdfast.statemachine.contents.ContentAdapter;
import java.util.List;

/** The content of a Value. */
public final class ValueContents extends ContentAdapter {
    public ValueContents(Source source) {
        super(source, Shape.SINGLE, 1);
    }

    @Override
    public Page page(String after, int limit) {
        return new Page(numbered(0, List.of(source.object().getValue().getValue())), 0);
    }

    @Override
    public void get(Query.Builder query, Value key) {
        query.getValueBuilder().setObject(id).getGetBuilder();
    }

    @Override
    public void put(Command.Builder command, Value key, Value value, long nanos) {
        command.getValueBuilder().setObject(id).getSetBuilder().setValue(value);
    }

    @Override
    public long usage(Entry entry) {
        return source.object().getParameters().getValue().getTypecode().equals("O") ? super.usage(entry) : 0;
    }

    @Override
    public int setInitial(Parameters.Builder parameters, List<Entry> entries) {
        Value last = entries.get(entries.size() - 1).value();
        parameters.getValueBuilder().setInitial(last);
        return Fingerprints.sizeWithout(last);
    }

    @Override
    public void check(Entry entry) {
        CellType type = CellType.of(source.object().getParameters().getValue().getTypecode());
        require(type == null || type.fit(entry.value()).value() != null, "the value does not fit the typecode " + type);
    }
}
