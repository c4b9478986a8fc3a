// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine;

import static io.holdfast.statemachine.OperatorView.PAGE;
import static io.holdfast.statemachine.OperatorView.invalid;
import static io.holdfast.statemachine.OperatorView.position;

import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.ContentEntry;
import io.holdfast.protocol.v1.DictPage;
import io.holdfast.protocol.v1.DictQuery;
import io.holdfast.protocol.v1.ElectionInspection;
import io.holdfast.protocol.v1.Inspection;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.ListPage;
import io.holdfast.protocol.v1.ListQuery;
import io.holdfast.protocol.v1.NamespacePage;
import io.holdfast.protocol.v1.NamespaceQuery;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.QueuePage;
import io.holdfast.protocol.v1.QueueQuery;
import io.holdfast.protocol.v1.Right;
import io.holdfast.protocol.v1.SetPage;
import io.holdfast.protocol.v1.SetQuery;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.core.Conditions;
import io.holdfast.statemachine.dict.DictQueryHandler;
import io.holdfast.statemachine.dict.DictTables;
import io.holdfast.statemachine.queue.QueueTables;
import io.holdfast.statemachine.ratelimiter.RateLimiterMachine;
import io.holdfast.statemachine.rows.DictEntryRow;
import io.holdfast.statemachine.rows.DictRow;
import io.holdfast.statemachine.rows.QueueRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Reads the contents of any container as keys with values. It throws as its {@link OperatorView} does. */
public final class ContainerEntries {
    private final OperatorView state;
    private final Inspection inspection;
    private final long object;

    /**
     * Entry of a container.
     *
     * @param key a key, an element of a set, an attribute, an index or the id of an item; 0 for a single value
     * @param facts the fields that do not depend on the text of the key or the value
     * @param revision the last write to an entry of a dict; else 0
     */
    public record Entry(Value key, Value value, ContentEntry facts, long revision) {}

    /** Entries, and the position of the next page; empty after the last one. */
    public record Page(List<Entry> entries, String next) {
        private Page(Stream<Entry> entries, long next) {
            this(entries.toList(), next == 0 ? "" : Long.toString(next));
        }
    }

    /** Opens an object that the caller may read. */
    public ContainerEntries(OperatorView state, long object) {
        state.require(Right.RIGHT_READ, object);
        this.state = state;
        this.inspection = state.inspect(object, "");
        this.object = object;
    }

    /** Returns whether the keys have a meaning apart from the values. */
    public boolean hasKeys() {
        return !inspection.hasSet() && !inspection.hasValue() && !inspection.hasElection();
    }

    /** Returns the commands for a caller that may write. */
    public EntryCommands commands() {
        state.require(Right.RIGHT_WRITE, object);
        return new EntryCommands(object, inspection.getKind());
    }

    /** Returns a page; the first one if {@code after} is empty. */
    public Page page(String after) {
        return switch (inspection.getKind()) {
            case KIND_DICT -> ofDict(position(after));
            case KIND_SET -> ofSet(position(after));
            case KIND_NAMESPACE -> ofNamespace(after);
            case KIND_LIST -> ofList(position(after));
            case KIND_ARRAY -> ofArray(position(after));
            case KIND_QUEUE -> ofQueue(position(after), PAGE);
            case KIND_RATE_LIMITER -> ofLimiter(after, PAGE);
            case KIND_VALUE -> new Page(find(Conditions.of(0)).stream(), 0);
            case KIND_ELECTION ->
                new Page(
                        Stream.of(inspection.getElection())
                                .filter(ElectionInspection::hasValue)
                                .map(leader -> entry(Conditions.of(0), leader.getValue())),
                        0);
            default -> throw invalid("The object " + object + " is not a container.");
        };
    }

    /** Returns the entry with a key. */
    public Optional<Entry> find(Value key) {
        if (inspection.hasRateLimiter()) {
            return ofLimiter(key.getText(), 1).entries().stream()
                    .filter(bucket -> bucket.key().equals(key))
                    .findAny();
        }
        if (inspection.hasQueue()) {
            return ofQueue(Math.max(0, EntryCommands.index(key) - 1), 1).entries().stream()
                    .filter(item -> item.key().equals(key))
                    .findAny();
        }
        long length =
                Math.max(inspection.getList().getSize(), inspection.getArray().getLength());
        if ((inspection.hasList() || inspection.hasArray()) && EntryCommands.index(key) >= length) {
            return Optional.empty();
        }
        Answer answer = state.answer(new EntryCommands(object, inspection.getKind()).get(key));
        Value value = switch (answer.getAnswerCase()) {
            case DICT -> answer.getDict().getFound().getValue();
            case SET -> answer.getSet().getContains() ? key : Value.getDefaultInstance();
            case NAMESPACE -> answer.getNamespace().getFound().getValue();
            case LIST -> answer.getList().getValue();
            case ARRAY -> answer.getArray().getValue();
            default -> answer.getValue().getValue();
        };
        return value.getKindCase() == Value.KindCase.KIND_NOT_SET ? Optional.empty() : Optional.of(entry(key, value));
    }

    private Entry entry(Value key, Value value) {
        ContentEntry.Builder facts = ContentEntry.newBuilder()
                .setEditable(!inspection.hasSet() && !inspection.hasElection())
                .setRemovable(!inspection.hasArray() && !inspection.hasValue() && !inspection.hasElection());
        if (!inspection.hasDict()) {
            return new Entry(key, value, facts.build(), 0);
        }
        View view = state.context.view();
        DictRow dict = view.require(DictTables.DICTS, DictTables.DICTS.key(object));
        DictEntryRow row = Objects.requireNonNull(DictQueryHandler.find(view, dict, key));
        if (row.getDeadline() != 0) {
            facts.setLeftNanos(left(row.getDeadline()));
        }
        // A write of another session would remove the binding, and the entry would outlive its owner.
        facts.setSession(row.getSession()).setEditable(row.getSession() == 0);
        return new Entry(key, row.getValue(), facts.build(), row.getRevision());
    }

    private long left(long deadline) {
        return Math.max(1, deadline - state.context.now());
    }

    private Page ofDict(long after) {
        var query = DictQuery.newBuilder()
                .setObject(object)
                .setPage(DictPage.newBuilder().setAfter(after).setLimit(PAGE));
        var found = state.answer(Query.newBuilder().setDict(query)).getDict().getEntries();
        return new Page(
                found.getEntriesList().stream().map(each -> entry(each.getKey(), each.getValue())), found.getNext());
    }

    private Page ofSet(long after) {
        var query = SetQuery.newBuilder()
                .setObject(object)
                .setPage(SetPage.newBuilder().setAfter(after).setLimit(PAGE));
        var found = state.answer(Query.newBuilder().setSet(query)).getSet().getElements();
        return new Page(found.getElementsList().stream().map(each -> entry(each, each)), found.getNext());
    }

    private Page ofNamespace(String after) {
        var query = NamespaceQuery.newBuilder()
                .setObject(object)
                .setPage(NamespacePage.newBuilder().setAfter(after).setLimit(PAGE));
        var found = state.answer(Query.newBuilder().setNamespace(query))
                .getNamespace()
                .getAttributes();
        Stream<Entry> entries = found.getAttributesList().stream()
                .map(each -> entry(Value.newBuilder().setText(each.getName()).build(), each.getValue()));
        return new Page(entries.toList(), found.getNext());
    }

    private Page ofList(long first) {
        var query = ListQuery.newBuilder()
                .setObject(object)
                .setPage(ListPage.newBuilder().setSkip(first).setLimit(PAGE));
        var found = state.answer(Query.newBuilder().setList(query)).getList().getElements();
        long end = first + found.getElementsCount();
        Stream<Entry> entries = IntStream.range(0, found.getElementsCount())
                .mapToObj(i -> entry(Conditions.of(first + i), found.getElements(i)));
        return new Page(entries, end < found.getTotal() ? end : 0);
    }

    private Page ofArray(long first) {
        long end = first + PAGE;
        Stream<Entry> cells =
                LongStream.range(first, end).boxed().flatMap(index -> find(Conditions.of(index)).stream());
        return new Page(cells, end < inspection.getArray().getLength() ? end : 0);
    }

    /** Returns the stored keys from one on, with the permits of their buckets. */
    private Page ofLimiter(String first, int limit) {
        var buckets = RateLimiterMachine.buckets(state.context, object, first, limit + 1);
        Stream<Entry> entries = buckets.stream()
                .limit(limit)
                .map(bucket -> new Entry(
                        Value.newBuilder().setText(bucket.key()).build(),
                        Conditions.of(bucket.permits()),
                        ContentEntry.newBuilder()
                                .setLeftNanos(bucket.nanosUntilFull())
                                .build(),
                        0));
        return new Page(
                entries.toList(), buckets.size() > limit ? buckets.get(limit).key() : "");
    }

    /** Returns up to {@code limit} items of a queue with greater ids than {@code after}. */
    public Page ofQueue(long after, int limit) {
        var query = QueueQuery.newBuilder()
                .setObject(object)
                .setPage(QueuePage.newBuilder().setAfter(after).setLimit(limit));
        var found = state.answer(Query.newBuilder().setQueue(query)).getQueue().getItems();
        Stream<Entry> items = found.getItemsList().stream().map(item -> {
            var facts = ContentEntry.newBuilder().setRemovable(true).setDeliveries(item.getDeliveries());
            return new Entry(Conditions.of(item.getId()), item.getValue(), facts.build(), 0);
        });
        return new Page(items, found.getNext());
    }

    /** Returns a page of the delayed items of a queue, in the order in which they are due. Their keys are tickets. */
    public Page delayed(String after) {
        state.requireKind(object, Kind.KIND_QUEUE);
        View view = state.context.view();
        QueueRow queue = view.require(Tables.QUEUES, Tables.QUEUES.key(object));
        String[] parts = (after.contains("-") ? after : after + "-").split("-", 2);
        Key given = QueueTables.QUEUE_DELAYED.key(queue.getContents(), position(parts[0]), position(parts[1]));
        Key from = QueryHandler.max(given, Key.of(queue.getDelayedFrom()));
        Key to = QueueTables.QUEUE_DELAYED.key(queue.getContents()).afterPrefix();
        List<Entry> items = new ArrayList<>();
        for (var item : view.some(QueueTables.QUEUE_DELAYED, from, to, PAGE)) {
            var facts = ContentEntry.newBuilder()
                    .setDeliveries(item.row().getDeliveries())
                    .setLeftNanos(left(item.key().number(1)));
            items.add(new Entry(Conditions.of(item.key().number(2)), item.row().getValue(), facts.build(), 0));
            from = item.key().next();
        }
        Optional<Key> next = view.scan(QueueTables.QUEUE_DELAYED, from, to, 1).stream()
                .map(View.Row::key)
                .findAny();
        return new Page(
                items, next.map(key -> key.number(1) + "-" + key.number(2)).orElse(""));
    }
}
