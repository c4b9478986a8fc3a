// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.contents;

import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.ContentEntry;
import io.holdfast.protocol.v1.Inspection;
import io.holdfast.protocol.v1.MapEntry;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.core.Conditions;
import io.holdfast.statemachine.core.ReadContext;
import io.holdfast.statemachine.store.RowUsage;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Translates between the entries of one object and the messages of its kind. Methods with a builder fill it, and send
 * nothing. A wrong argument causes a {@link RefusedReadException}. Not thread-safe.
 */
public abstract class ContentAdapter {
    /** Number of entries that a dump reads at once. */
    public static final int PAGE = 1_000;

    /** The last entry in the dump of an object that accepts no further ones. */
    public static final Entry SHUTDOWN = new Entry(Value.getDefaultInstance(), Value.getDefaultInstance(), 0);

    /** The meaning of the keys. */
    public enum Shape {
        /** The writer chooses the keys. */
        MAP,
        /** Each value is its own key. */
        SET,
        /** The object assigns the keys, so a dump omits them. */
        SEQUENCE,
        /** The keys are fixed indexes. In a dump, a value is the list of the cells from its index on. */
        CELLS,
        /** The only key is 0. */
        SINGLE;

        /** Returns whether a write adds its key, or finds an entry with it. */
        public boolean takesKeys() {
            return this == MAP || this == SET;
        }
    }

    /** An object, a function that answers a query or throws, and within a node the rows. */
    public record Source(
            Inspection object,
            Function<Query.Builder, Answer> ask,
            @Nullable ReadContext rows) {}

    /** An entry with facts such as its remaining time, and the revision of its last write or 0. */
    public record Entry(Value key, Value value, ContentEntry facts, long revision) {
        /** Creates an entry with a TTL or delay; 0 for none. */
        public Entry(Value key, Value value, long nanos) {
            this(
                    key,
                    value,
                    nanos == 0
                            ? ContentEntry.getDefaultInstance()
                            : ContentEntry.newBuilder().setLeftNanos(nanos).build(),
                    0);
        }

        /** Returns whether this is {@link ContentAdapter#SHUTDOWN}, the only entry without a key. */
        public boolean isShutdown() {
            return key.getKindCase() == Value.KindCase.KIND_NOT_SET;
        }
    }

    /** Entries, and the position of the next page; empty after the last one. */
    public record Page(List<Entry> entries, String next) {
        /** Creates a page whose position is a number; 0 after the last page. */
        public Page(Stream<Entry> entries, long next) {
            this(entries.toList(), next == 0 ? "" : Long.toString(next));
        }
    }

    public final Shape shape;

    /** Maximum number of entries for {@link #load}; 0 if dumps omit the kind. */
    public final int batch;

    protected final Source source;
    protected final long id;

    protected ContentAdapter(Source source, Shape shape, int batch) {
        this.source = source;
        this.id = source.object().getObject();
        this.shape = shape;
        this.batch = batch;
    }

    /** Returns up to {@code limit} entries; the first ones if {@code after} is empty. */
    public abstract Page page(String after, int limit);

    /** Returns the entry with a key. By default, the key is the position of a page. */
    public Optional<Entry> find(Value key) {
        return first(shape == Shape.SINGLE ? "" : Long.toString(index(key)));
    }

    /** Builds the query for the value of a key. It stays empty if entries never change. */
    public void get(Query.Builder query, Value key) {}

    /** Builds the command that writes one key, with a TTL unless it is 0. It stays empty if the kind has none. */
    public void put(Command.Builder command, Value key, Value value, long nanos) {}

    /** Builds the command that removes one key. It stays empty if the kind has none. */
    public void remove(Command.Builder command, Value key) {}

    /** Builds the command that removes all entries. It stays empty if the kind has none. */
    public void clear(Command.Builder command) {}

    /** Passes on the entries of all pages. */
    public final void forEach(Consumer<Entry> out) {
        String after = "";
        do {
            Page page = page(after, PAGE);
            page.entries().forEach(out);
            after = page.next();
        } while (!after.isEmpty());
    }

    /** Passes on the entries from which {@link #load} restores the contents. */
    public void dump(Consumer<Entry> out) {
        forEach(out);
    }

    /** Returns the optional fields that lines of a dump may have: {@code ttl}, {@code delay}, {@code shutdown}. */
    public List<String> options() {
        return List.of();
    }

    /** Returns whether the object accepts no further entries. */
    public boolean isShutDown() {
        return false;
    }

    /** Returns whether readers remove entries, so that the usage may fall during a load. */
    public boolean isConsumed() {
        return false;
    }

    /** Adds the parameters that a creation needs, but a dump omits. */
    public void complete(Parameters.Builder parameters) {}

    /** Refuses parameters that break a rule of the kind. Returns a value in them that must fit the general limits. */
    public Optional<Value> checkParameters() {
        return Optional.empty();
    }

    /** Refuses an entry of a dump that breaks a rule of the kind. */
    public void check(Entry entry) {}

    /** Prepares a load that keeps the present entries, and returns the maximum number of entries in a command. */
    public int beginMerge(Supplier<Inspection> present) {
        return batch;
    }

    /** Builds the command for the next entries of a dump. It stays empty if a new object has them already. */
    public void load(Command.Builder command, List<MapEntry> entries, long nanos, boolean isNew) {
        put(command, entries.get(0).getKey(), entries.get(0).getValue(), nanos);
    }

    /** Returns a lower bound on the bytes of usage of an object without entries, beyond those of each object. */
    public long emptyUsage() {
        return 0;
    }

    /** Returns a lower bound on the bytes of usage that the next entry of a dump adds, if its key is new. */
    public long usage(Entry entry) {
        return entry.isShutdown() ? 0 : RowUsage.element(entry.value());
    }

    /** Makes the entries of a dump the initial content of parameters. Returns its bytes; -1 if that is impossible. */
    public int setInitial(Parameters.Builder parameters, List<Entry> entries) {
        return -1;
    }

    /** Returns the command that one of these methods builds, unless it stays empty. */
    public static Optional<Command> build(Consumer<Command.Builder> filler) {
        Command.Builder command = Command.newBuilder();
        filler.accept(command);
        return Optional.of(command.build()).filter(built -> built.getSerializedSize() > 0);
    }

    protected final Optional<Entry> first(String after) {
        return page(after, 1).entries().stream().findAny();
    }

    protected final Answer ask(Consumer<Query.Builder> question) {
        Query.Builder query = Query.newBuilder();
        question.accept(query);
        return source.ask().apply(query);
    }

    protected static Stream<Entry> numbered(long first, List<Value> values) {
        return IntStream.range(0, values.size()).mapToObj(i -> new Entry(Conditions.of(first + i), values.get(i), 0));
    }

    protected static Value text(String text) {
        return Value.newBuilder().setText(text).build();
    }

    protected static long index(Value key) {
        require(key.hasInteger() && key.getInteger() >= 0, "The index must be a whole number, at least 0.");
        return Math.min(key.getInteger(), 1L << 59); // behind all entries, and still a valid position
    }

    /** Returns the number in the {@code next} of a page; 0 for the first page. */
    public static long position(String after) {
        require(after.matches("\\d{0,18}"), "The parameter 'after' must be the 'next' of the page before.");
        return after.isEmpty() ? 0 : Long.parseLong(after);
    }

    /** Refuses the request unless the condition holds. */
    public static void require(boolean condition, String problem) {
        requireNo(condition ? null : problem);
    }

    /** Refuses the request unless the problem is null. */
    public static void requireNo(@Nullable String problem) {
        if (problem != null) {
            throw new RefusedReadException(RefusalCode.INVALID_ARGUMENT, problem);
        }
    }
}
