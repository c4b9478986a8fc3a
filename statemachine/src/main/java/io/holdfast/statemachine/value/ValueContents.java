// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.value;

import io.holdfast.protocol.Fingerprints;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.cells.CellType;
import io.holdfast.statemachine.contents.ContentAdapter;
import io.holdfast.statemachine.core.Conditions;
import java.util.List;
import java.util.Optional;

/** The content of a Value. */
public final class ValueContents extends ContentAdapter {
    private final String typecode = source.object().getParameters().getValue().getTypecode();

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
        return typecode.equals("O") ? super.usage(entry) : 0;
    }

    @Override
    public int setInitial(Parameters.Builder parameters, List<Entry> entries) {
        Value last = entries.get(entries.size() - 1).value();
        parameters.getValueBuilder().setInitial(last);
        return Fingerprints.sizeWithout(last);
    }

    @Override
    public void complete(Parameters.Builder parameters) {
        if (!parameters.getValue().hasInitial()) {
            parameters.getValueBuilder().setInitial("uw".contains(typecode) ? text("\0") : Conditions.of(0));
        }
    }

    @Override
    public Optional<Value> checkParameters() {
        Value initial = source.object().getParameters().getValue().getInitial();
        if (typecode.equals("O")) {
            return Optional.of(initial);
        }
        require(CellType.of(typecode) != null, CellType.unknown(typecode).getDetail());
        check(new Entry(Conditions.of(0), initial, 0));
        return Optional.empty();
    }

    @Override
    public void check(Entry entry) {
        CellType type = CellType.of(typecode);
        require(type == null || type.fit(entry.value()).value() != null, "the value does not fit the typecode " + type);
    }
}
