// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.world;

import static io.holdfast.statemachine.world.Violation.unless;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.MessageLite;
import io.holdfast.protocol.SessionId;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.Outcome;
import io.holdfast.protocol.v1.Returnable;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.array.ArrayTables;
import io.holdfast.statemachine.core.Replies;
import io.holdfast.statemachine.dict.DictTables;
import io.holdfast.statemachine.list.ListTables;
import io.holdfast.statemachine.namespace.NamespaceTables;
import io.holdfast.statemachine.queue.QueueTables;
import io.holdfast.statemachine.ratelimiter.RateLimiterMachine;
import io.holdfast.statemachine.rows.ObjectRow;
import io.holdfast.statemachine.rows.QueueRow;
import io.holdfast.statemachine.rows.SessionRow;
import io.holdfast.statemachine.rows.UsageGroupRow;
import io.holdfast.statemachine.rows.UsageRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.ParkedValues;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** Counts the usage again from the rows of all objects, by the documented sizes, and compares it with the counters. */
public final class UsageRecount {
    private final View view;
    private final Map<Long, Long> inTransit = new TreeMap<>();

    private record Sum(long bytes, long objects) {
        Sum plus(Sum other) {
            return new Sum(bytes + other.bytes, objects + other.objects);
        }
    }

    private UsageRecount(View view) {
        this.view = view;
    }

    /** Throws a {@link Violation} if a counter differs from the rows. No count may be in progress. */
    public static void check(View view) {
        new UsageRecount(view).check();
    }

    private void check() {
        all(Tables.REPLIES, Tables.REPLIES.key()).forEach(this::addInTransit);
        Map<String, Sum> names = new TreeMap<>();
        for (View.Row<ObjectRow> object : all(Tables.OBJECTS, Tables.OBJECTS.key())) {
            long id = object.key().number(0);
            names.merge(payer(id, object.row()), new Sum(bytes(id, object.row()), 1), Sum::plus);
        }
        same(Tables.NAME_USAGE, names);
        List<String> quotas = all(Tables.QUOTAS, Tables.QUOTAS.key()).stream()
                .map(quota -> quota.row().getPrefix())
                .toList();
        Map<String, Sum> prefixes = new TreeMap<>();
        names.forEach((name, sum) -> Stream.concat(
                        Stream.of("", name.equals("~") ? name : name.substring(0, name.indexOf('/') + 1)),
                        quotas.stream().filter(name::startsWith))
                .distinct()
                .forEach(prefix -> prefixes.merge(prefix, sum, Sum::plus)));
        same(Tables.PREFIX_USAGE, prefixes);
        checkOutcomes();
    }

    private void checkOutcomes() {
        Map<Long, Long> users = new TreeMap<>();
        for (View.Row<SessionRow> session : all(Tables.SESSIONS, Tables.SESSIONS.key())) {
            SessionRow row = session.row();
            SessionId id = new SessionId(session.key().number(0));
            long bytes = all(Tables.REPLIES, Tables.REPLIES.key(id.value())).stream()
                    .mapToLong(reply ->
                            Replies.find(view, id, reply.key().number(1)).getSerializedSize())
                    .sum();
            Violation.unless(
                    !row.hasOutcomeBytes() || row.getEnding() || row.getOutcomeBytes() == bytes,
                    Invariant.CONSISTENT_ROWS,
                    "%s has %s bytes of outcomes: %s",
                    id,
                    bytes,
                    row);
            users.merge(row.getUser(), row.getOutcomeBytes() & ~0xffffL, Long::sum);
        }
        users.values().removeIf(bytes -> bytes == 0);
        Map<Long, Long> counted = new TreeMap<>();
        all(Tables.OUTCOME_USAGE, Tables.OUTCOME_USAGE.key())
                .forEach(user -> counted.put(user.key().number(0), user.row().getBytes()));
        Violation.unless(
                counted.equals(users), Invariant.CONSISTENT_ROWS, "outcomes of users: %s, not %s", counted, users);
    }

    private void same(Table<UsageRow> table, Map<String, Sum> right) {
        Map<String, Sum> counted = new TreeMap<>();
        all(table, table.key())
                .forEach(row -> counted.put(
                        row.key().text(0),
                        new Sum(row.row().getBytes(), row.row().getObjects())));
        unless(counted.equals(right), Invariant.USAGE, "%s has %s, but the rows have %s", table, counted, right);
    }

    private String payer(long id, ObjectRow object) {
        String name = object.getName() + object.getFormerName();
        if (!name.isEmpty()) {
            return name;
        }
        UsageGroupRow group = view.require(Tables.USAGE_GROUPS, Tables.USAGE_GROUPS.key(id));
        while (group.getParent() != 0) {
            group = view.require(Tables.USAGE_GROUPS, Tables.USAGE_GROUPS.key(group.getParent()));
        }
        return group.getName();
    }

    private void addInTransit(View.Row<Outcome> reply) {
        Returnable granted = reply.row().getDone().getReturnable();
        if (granted.getItems() > 0) {
            Outcome outcome = Replies.find(
                    view, new SessionId(reply.key().number(0)), reply.key().number(1));
            outcome.getDone()
                    .getQueue()
                    .getItems()
                    .getItemsList()
                    .forEach(item -> inTransit.merge(granted.getObject(), element(item.getValue()), Long::sum));
        }
    }

    private long bytes(long id, ObjectRow object) {
        long parked = sum(Tables.WAITERS, id, waiter -> {
            long repeat = waiter.row().getList().getRepeat().getTimes() > 1 ? 32 : 0;
            return repeat
                    + Math.max(0, waiter.row().getCandidate().getSerializedSize() - 256)
                    + ParkedValues.of(waiter.row()).stream()
                            .mapToLong(UsageRecount::element)
                            .sum();
        });
        int name = (object.getName() + object.getFormerName()).getBytes(UTF_8).length;
        long single = sum(Tables.SINGLE_VALUES, id, each -> element(each.row().getValue()));
        return 256L + name + parked + single + inTransit.getOrDefault(id, 0L) + contents(id, object);
    }

    private long contents(long id, ObjectRow object) {
        return switch (object.getKind()) {
            case KIND_DICT, KIND_SET ->
                sum(
                        DictTables.DICT_ENTRIES,
                        head(object.getKind() == Kind.KIND_SET ? DictTables.SETS : DictTables.DICTS, id)
                                .getContents(),
                        entry -> entry.row().getOriginalBytes()
                                + entry.key().lengthAfter(1)
                                + element(entry.row().getValue()));
            case KIND_NAMESPACE ->
                sum(
                        NamespaceTables.NAMESPACE_ATTRIBUTES,
                        head(NamespaceTables.NAMESPACES, id).getContents(),
                        entry ->
                                entry.key().lengthAfter(1) + element(entry.row().getValue()));
            case KIND_QUEUE -> items(head(Tables.QUEUES, id));
            case KIND_LIST ->
                sum(
                        ListTables.LIST_NODES,
                        head(ListTables.LISTS, id).getContents(),
                        node -> node.row().getElementsList().stream()
                                .mapToLong(element -> 32L + element.getSerializedSize())
                                .sum());
            case KIND_ARRAY ->
                8 * Math.min(head(ArrayTables.ARRAYS, id).getLength(), 1_024)
                        + sum(
                                ArrayTables.ARRAY_CHUNKS,
                                id,
                                chunk -> chunk.key().number(1) == 0
                                        ? 0
                                        : 8L * chunk.row().getCellsCount());
            case KIND_ELECTION -> 4_096;
            case KIND_RATE_LIMITER ->
                sum(
                        RateLimiterMachine.BUCKETS,
                        id,
                        bucket -> 64L + 2L * bucket.key().lengthAfter(1));
            case KIND_LOCK, KIND_RLOCK, KIND_LOCK_TABLE, KIND_READ_WRITE_LOCK, KIND_CONDITION -> 0;
            case KIND_SEMAPHORE, KIND_BARRIER, KIND_EVENT, KIND_LATCH, KIND_VALUE -> 0;
            case KIND_UNSPECIFIED, UNRECOGNIZED -> throw new AssertionError(object);
        };
    }

    private long items(QueueRow queue) {
        return sum(
                        QueueTables.QUEUE_DELAYED,
                        queue.getContents(),
                        item -> element(item.row().getValue()))
                + sum(
                        QueueTables.QUEUE_ITEMS,
                        queue.getContents(),
                        item -> element(item.row().getValue()))
                + sum(
                        QueueTables.QUEUE_DELIVERIES,
                        queue.getDeliveries(),
                        item -> element(item.row().getValue()));
    }

    private static long element(Value value) {
        return 32L + Math.max(16, value.getSerializedSize());
    }

    private <R extends MessageLite> R head(Table<R> table, long id) {
        return view.require(table, table.key(id));
    }

    private <R extends MessageLite> long sum(Table<R> table, long number, ToLongFunction<View.Row<R>> bytes) {
        return all(table, table.key(number)).stream().mapToLong(bytes).sum();
    }

    private <R extends MessageLite> List<View.Row<R>> all(Table<R> table, Key prefix) {
        return view.scan(table, prefix, Integer.MAX_VALUE);
    }
}
