// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.array;

import io.holdfast.protocol.Limits;
import io.holdfast.protocol.text.Reals;
import io.holdfast.protocol.v1.ArrayGetRange;
import io.holdfast.protocol.v1.ArrayParameters;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.MapEntry;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.cells.CellType;
import io.holdfast.statemachine.contents.ContentAdapter;
import io.holdfast.statemachine.core.Conditions;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** The cells of an array. */
public final class ArrayContents extends ContentAdapter {
    /** Number of cells in a line of a dump. They fit into a value of 1 KiB. */
    private static final int LINE = 100;

    private final ArrayParameters array = source.object().getParameters().getArray();

    /** The index from which a load has written no cell. Zeros are not written there, because they would take room. */
    private long loaded;

    /** The index from which {@link #usage} has counted no chunk. */
    private long counted = Math.min(array.getLength(), ArrayChunks.CHUNK_CELLS);

    public ArrayContents(Source source) {
        super(source, Shape.CELLS, 1);
    }

    @Override
    public Page page(String after, int limit) {
        long first = position(after);
        return new Page(numbered(first, read(first, limit)), first + limit < array.getLength() ? first + limit : 0);
    }

    @Override
    public void get(Query.Builder query, Value key) {
        query.getArrayBuilder().setObject(id).getGetBuilder().setIndex(index(key));
    }

    @Override
    public void put(Command.Builder command, Value key, Value value, long nanos) {
        var set = command.getArrayBuilder().setObject(id).getSetBuilder();
        set.setIndex(index(key)).setValue(value);
    }

    @Override
    public void dump(Consumer<Entry> out) {
        for (long first = 0; first < array.getLength(); first += Limits.PAGE_CELLS) {
            List<Value> cells = read(first, Limits.PAGE_CELLS);
            for (int from = 0; from < cells.size(); from += LINE) {
                Value.Builder line = Value.newBuilder();
                line.getListBuilder().addAllElements(cells.subList(from, Math.min(cells.size(), from + LINE)));
                out.accept(new Entry(Conditions.of(first + from), line.build(), 0));
            }
        }
    }

    @Override
    public Optional<Value> checkParameters() {
        String typecode = array.getTypecode();
        require(CellType.of(typecode) != null, CellType.unknown(typecode).getDetail());
        return Optional.empty();
    }

    @Override
    public void check(Entry entry) {
        long end = index(entry.key()) + encode(entry.value()).length;
        require(array.hasInitial() || end <= array.getLength(), "the cells end behind the array");
    }

    @Override
    public long emptyUsage() {
        return Long.BYTES * Math.min(array.getLength(), ArrayChunks.CHUNK_CELLS);
    }

    @Override
    public long usage(Entry entry) {
        long[] cells = encode(entry.value());
        long bytes = 0;
        for (int i = 0; i < cells.length; i++) {
            long index = index(entry.key()) + i;
            if (cells[i] != 0 && index >= counted && index < array.getLength()) {
                long chunk = index - index % ArrayChunks.CHUNK_CELLS;
                counted = Math.min(array.getLength(), chunk + ArrayChunks.CHUNK_CELLS);
                bytes += Long.BYTES * (counted - chunk);
            }
        }
        return bytes;
    }

    @Override
    public int setInitial(Parameters.Builder parameters, List<Entry> entries) {
        if (array.hasInitial() || array.getLength() > Limits.FRAME_BYTES) {
            return -1;
        }
        long[] all = new long[(int) array.getLength()];
        for (Entry entry : entries) {
            long[] cells = encode(entry.value());
            System.arraycopy(cells, 0, all, (int) index(entry.key()), cells.length);
        }
        return parameters
                .getArrayBuilder()
                .setInitial(codec().decode(all))
                .getInitial()
                .getSerializedSize();
    }

    @Override
    public void load(Command.Builder command, List<MapEntry> entries, long nanos, boolean isNew) {
        long first = index(entries.get(0).getKey());
        long[] cells = encode(entries.get(0).getValue());
        if (!isNew
                || array.hasInitial()
                || first < loaded
                || Arrays.stream(cells).anyMatch(cell -> cell != 0)) {
            loaded = Math.max(loaded, first + cells.length);
            var range = command.getArrayBuilder().setObject(id).getSetRangeBuilder();
            range.setCells(codec().decode(cells))
                    .getSliceBuilder()
                    .setStart(first)
                    .setStop(first + cells.length);
        }
    }

    private CellCodec codec() {
        return new CellCodec(CellType.valueOf(array.getTypecode()));
    }

    private List<Value> read(long first, int count) {
        var range = ArrayGetRange.newBuilder();
        range.getSliceBuilder().setStart(first).setStop(first + count);
        var answer = ask(query -> query.getArrayBuilder().setObject(id).setGetRange(range));
        var cells = answer.getArray().getPage().getCells();
        int found = CellCodec.count(cells);
        return found == 0
                ? List.of()
                : IntStream.range(0, found)
                        .mapToLong(codec().encode(cells))
                        .mapToObj(codec()::decode)
                        .toList();
    }

    private long[] encode(Value line) {
        require(line.hasList(), "the cells must be a list");
        return line.getList().getElementsList().stream().mapToLong(this::bits).toArray();
    }

    private long bits(Value cell) {
        Value fitted = codec().typecode().fit(cell).value();
        requireNo(fitted != null ? null : "a cell does not fit the typecode " + array.getTypecode());
        if (Objects.requireNonNull(fitted).hasReal() && !cell.hasReal()) {
            var _ = Reals.parse(CellType.integer(cell).toString()); // refuses a loss of digits
        }
        return codec().encode(fitted);
    }
}
