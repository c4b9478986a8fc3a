// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.array;

import io.holdfast.client.array.ArrayInfo;
import io.holdfast.client.array.ArraySteps;
import io.holdfast.client.array.ArrayView;
import io.holdfast.client.array.SharedArray;
import io.holdfast.client.internal.codec.ScalarCodecs;
import io.holdfast.client.internal.codec.ValueCodec;
import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.command.ObjectRef;
import io.holdfast.client.internal.command.PageIterator;
import io.holdfast.client.internal.object.ObjectOpener;
import io.holdfast.client.internal.object.RemoteObject;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.object.Guard;
import io.holdfast.client.value.Typecode;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.ArrayParameters;
import io.holdfast.protocol.v1.Cells;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.Slice;
import io.holdfast.protocol.v1.Value;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** An array of the cluster. */
public final class RemoteArray<T> extends RemoteObject<ArrayInfo> implements SharedArray<T> {
    private final Typecode<T> typecode;
    private final ValueCodec<T> codec;
    private final int length;
    private final ArrayRequests requests;
    private final CellRanges ranges;
    private final CellFormat<List<T>> format;

    RemoteArray(ObjectRef object, Typecode<T> typecode, int length, CommandExecutor executor) {
        super(object, executor, ArrayKind.KIND);
        this.typecode = typecode;
        this.codec = ScalarCodecs.require(typecode.javaType());
        this.length = length;
        this.requests = new ArrayRequests(object);
        this.ranges = new CellRanges(requests, executor);
        this.format = CellFormat.list(typecode);
    }

    /** Opens or creates an array whose cells are initially zero. */
    public static <T> SharedArray<T> open(ObjectOpener opener, Typecode<T> typecode, int length) {
        requireFixedSize(typecode);
        if (length < 0) {
            throw new IllegalArgumentException("length is negative: " + length);
        }
        return open(opener, typecode, length, ArrayParameters.newBuilder());
    }

    /** Opens or creates an array with initial values. */
    public static <T> SharedArray<T> open(ObjectOpener opener, Typecode<T> typecode, List<T> values) {
        requireFixedSize(typecode);
        Cells cells = CellFormat.list(typecode).encoder().apply(values);
        ArrayParameters.Builder array = ArrayParameters.newBuilder()
                .setInitial(opener.executor().limits().checkedCells(cells));
        return open(opener, typecode, values.size(), array);
    }

    private static void requireFixedSize(Typecode<?> typecode) {
        if (typecode.equals(Typecode.ANY)) {
            throw new IllegalArgumentException("An array cannot have the type code O. Use a list.");
        }
    }

    private static <T> SharedArray<T> open(
            ObjectOpener opener, Typecode<T> typecode, int length, ArrayParameters.Builder array) {
        array.setTypecode(String.valueOf(typecode.letter())).setLength(length);
        ObjectRef object = opener.open(Parameters.newBuilder().setArray(array));
        return new RemoteArray<>(object, typecode, length, opener.executor());
    }

    @Override
    public Typecode<T> typecode() {
        return typecode;
    }

    @Override
    public int length() {
        return length;
    }

    // ---- single cells --------------------------------------------------------------------------------

    @Override
    public T get(int index) {
        return executor.query(requests.get(checked(index), this::decode));
    }

    @Override
    public CompletableFuture<T> getAsync(int index) {
        return executor.queryAsync(requests.get(checked(index), this::decode));
    }

    @Override
    public T at(int index) {
        return get(index < 0 ? index + length : index);
    }

    @Override
    public CompletableFuture<T> atAsync(int index) {
        return getAsync(index < 0 ? index + length : index);
    }

    @Override
    public void set(int index, T value) {
        executor.execute(requests.set(checked(index), encode(value)));
    }

    @Override
    public CompletableFuture<@Nullable Void> setAsync(int index, T value) {
        return executor.executeAsync(requests.set(checked(index), encode(value)));
    }

    @Override
    public boolean compareAndSet(int index, T expected, T update) {
        return executor.execute(requests.compareAndSet(checked(index), encode(expected), encode(update)));
    }

    @Override
    public CompletableFuture<Boolean> compareAndSetAsync(int index, T expected, T update) {
        return executor.executeAsync(requests.compareAndSet(checked(index), encode(expected), encode(update)));
    }

    @Override
    public T getAndAdd(int index, T delta) {
        return executor.execute(requests.getAndAdd(checked(index), encode(delta), this::decode));
    }

    @Override
    public CompletableFuture<T> getAndAddAsync(int index, T delta) {
        return executor.executeAsync(requests.getAndAdd(checked(index), encode(delta), this::decode));
    }

    @Override
    public T addAndGet(int index, T delta) {
        return executor.execute(requests.addAndGet(checked(index), encode(delta), this::decode));
    }

    @Override
    public CompletableFuture<T> addAndGetAsync(int index, T delta) {
        return executor.executeAsync(requests.addAndGet(checked(index), encode(delta), this::decode));
    }

    @Override
    public T getAndSet(int index, T value) {
        return executor.execute(requests.getAndSet(checked(index), encode(value), this::decode));
    }

    @Override
    public CompletableFuture<T> getAndSetAsync(int index, T value) {
        return executor.executeAsync(requests.getAndSet(checked(index), encode(value), this::decode));
    }

    @Override
    public T update(int index, UnaryOperator<T> function) {
        checked(index);
        while (true) {
            Value before = executor.query(requests.get(index, value -> value));
            T result = function.apply(decode(before));
            if (executor.execute(requests.compareAndSet(index, before, encode(result)))) {
                return result;
            }
        }
    }

    @Override
    public CompletableFuture<T> updateAsync(int index, UnaryOperator<T> function) {
        checked(index);
        return executor.callbacks().supplyAsync(() -> update(index, function));
    }

    // ---- ranges --------------------------------------------------------------------------------------

    @Override
    public List<T> read() {
        return objects().read();
    }

    @Override
    public CompletableFuture<List<T>> readAsync() {
        return objects().readAsync();
    }

    @Override
    public List<T> read(int from, int to) {
        return objects().read(from, to);
    }

    @Override
    public CompletableFuture<List<T>> readAsync(int from, int to) {
        return objects().readAsync(from, to);
    }

    @Override
    public void write(int from, List<T> values) {
        objects().write(from, values);
    }

    @Override
    public CompletableFuture<@Nullable Void> writeAsync(int from, List<T> values) {
        return objects().writeAsync(from, values);
    }

    @Override
    public List<T> slice(@Nullable Integer from, @Nullable Integer to, int step) {
        return ranges.read(wire(from, to, step), format);
    }

    @Override
    public CompletableFuture<List<T>> sliceAsync(@Nullable Integer from, @Nullable Integer to, int step) {
        return ranges.readAsync(wire(from, to, step), format);
    }

    @Override
    public void setSlice(@Nullable Integer from, @Nullable Integer to, int step, List<T> values) {
        ranges.write(wire(from, to, step), format.encoder().apply(values));
    }

    @Override
    public CompletableFuture<@Nullable Void> setSliceAsync(
            @Nullable Integer from, @Nullable Integer to, int step, List<T> values) {
        return ranges.writeAsync(wire(from, to, step), format.encoder().apply(values));
    }

    private static Slice wire(@Nullable Integer from, @Nullable Integer to, int step) {
        if (step == 0) {
            throw new IllegalArgumentException("The step of a slice is 0. Use a positive or negative step.");
        }
        Slice.Builder slice = Slice.newBuilder().setStep(step);
        if (from != null) {
            slice.setStart(from);
        }
        if (to != null) {
            slice.setStop(to);
        }
        return slice.build();
    }

    // ---- views ---------------------------------------------------------------------------------------

    @Override
    public ArrayView<long[]> asLongs() {
        return new RemoteArrayView<>(ranges, CellFormat.longs(typecode), length);
    }

    @Override
    public ArrayView<int[]> asInts() {
        return new RemoteArrayView<>(ranges, CellFormat.ints(typecode), length);
    }

    @Override
    public ArrayView<double[]> asDoubles() {
        return new RemoteArrayView<>(ranges, CellFormat.doubles(typecode), length);
    }

    @Override
    public ArrayView<String> asText() {
        return new RemoteArrayView<>(ranges, CellFormat.text(typecode), length);
    }

    private ArrayView<List<T>> objects() {
        return new RemoteArrayView<>(ranges, format, length);
    }

    @Override
    public List<T> asList() {
        return new CellList<>(this);
    }

    @Override
    public Iterator<T> iterator() {
        return cells(this::read);
    }

    private Iterator<T> cells(BiFunction<Integer, Integer, List<T>> range) {
        record Page<C>(List<C> cells, int end) {}
        return new PageIterator<Page<T>, T>(
                new Page<>(List.of(), 0), Page::cells, page -> page.end() == length, last -> {
                    int end = last.end() + Math.min(Limits.PAGE_ROWS, length - last.end());
                    return new Page<>(range.apply(last.end(), end), end);
                });
    }

    /**
     * Calls a function with an iterator over all cells at one point in time. The function may be called several times.
     */
    <R> R inOneInstant(Function<Iterator<T>, R> work) {
        if (length <= Limits.PAGE_ROWS) {
            return work.apply(read().iterator());
        }
        return executor.reads()
                .inOneInstant(cursor ->
                        work.apply(cells((from, to) -> ranges.read(cursor, RemoteArrayView.slice(from, to), format))));
    }

    @Override
    public SharedArray<T> guardedBy(LockHandle held) {
        return new RemoteArray<>(object, typecode, length, executor.guardedBy(held));
    }

    @Override
    public SharedArray<T> guardedBy(Guard guard) {
        return new RemoteArray<>(object, typecode, length, executor.guarded(guard));
    }

    T decode(Value value) {
        return codec.decode(value, 1);
    }

    int checked(int index) {
        if (index < 0 || index >= length) {
            throw new ArrayIndexOutOfBoundsException("There is no cell " + index + " in an array of " + length);
        }
        return index;
    }

    /** Checks the size here, because a value that is much too large would not fit into a frame. */
    Value encode(T value) {
        return executor.limits().checkedValue(codec.encode(value, 1));
    }

    @Override
    public String toString() {
        return "SharedArray[" + object + ", " + typecode.letter() + ", " + length + " cells]";
    }

    @Override
    public ArraySteps<T> step() {
        return new RemoteArraySteps<>(this, requests, executor);
    }
}
