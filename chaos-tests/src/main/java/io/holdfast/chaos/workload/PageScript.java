// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import static io.holdfast.chaos.workload.Wire.to;

import com.google.protobuf.ByteString;
import com.google.protobuf.TextFormat;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.array.SharedArray;
import io.holdfast.client.dict.SharedDict;
import io.holdfast.client.list.SharedList;
import io.holdfast.client.namespace.SharedNamespace;
import io.holdfast.client.queue.SharedQueue;
import io.holdfast.client.value.Typecode;
import io.holdfast.protocol.v1.QueueWithheld;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Sends the options that the Java client uses only for large objects, or never. */
final class PageScript implements Script {

    @Override
    public void run(Trial trial) {

        try (Wire wire = new Wire(trial)) {
            list(trial, wire);
            queue(trial, wire);
            maps(trial, wire);
            SharedArray<Long> array = trial.create(client -> client.newArray(Typecode.INT8, List.of(1L, 2L, 3L)));
            trial.expect(
                    "length",
                    3,
                    () -> wire.query(to("array", array, "length {}")).getArray().getLength());
            trial.expect(
                    "skip cells",
                    List.of(3),
                    () -> wire.query(to("array", array, "get_range { slice {} skip: 2 }"))
                            .getArray()
                            .getPage()
                            .getCells()
                            .getIntegers()
                            .getValuesList());
        }
    }

    private static void list(Trial trial, Wire wire) {
        SharedList<Long> list = trial.create(client -> client.newList(Long.class));
        trial.expect("fill", true, () -> list.addAll(List.of(1L, 2L, 1L, 3L)));
        trial.expect(
                "sort",
                () -> wire.command(to("list", list, "sort { descending: true }")),
                List.of(3, 2, 1, 1),
                list::copy);
        trial.expect(
                "clear an old version", () -> wire.command(to("list", list, "if_version: 1 clear {}")), 4, list::size);
        trial.expect(
                "count",
                1,
                () -> wire.query(to("list", list, "count { value { integer: 1 } start: 3 }"))
                        .getList()
                        .getCounted()
                        .getCount());
        String cursor = trial.get(
                "open a cursor",
                () -> "cursor: "
                        + Long.toUnsignedString(
                                wire.query("open_cursor {}").getCursor().getCursor()) + " ");
        trial.expect(
                "read the earlier list",
                list::clear,
                2,
                () -> wire.query(cursor + to("list", list, "page { slice {} skip: 1 limit: 1 }"))
                        .getList()
                        .getElements()
                        .getElements(0)
                        .getInteger());
        trial.expect(
                "close the cursor",
                false,
                () -> wire.query(cursor + "close_cursor {}").hasRefused());
    }

    private static void queue(Trial trial, Wire wire) {
        SharedQueue<Long> queue = trial.create(client -> client.newQueue(Long.class));
        trial.expect("fill", true, () -> queue.addAll(List.of(5L, 6L, 5L)));
        long next = trial.get(
                "read a page",
                () -> wire.query(to("queue", queue, "page { limit: 1 }"))
                        .getQueue()
                        .getItems()
                        .getNext());
        String after = " after: " + next + " }";
        trial.expect(
                "read the next page",
                2,
                () -> wire.query(to("queue", queue, "page { limit: 9" + after))
                        .getQueue()
                        .getItems()
                        .getItemsCount());
        trial.expect(
                "find",
                true,
                () -> wire.query(to("queue", queue, "find { value { integer: 5 }" + after))
                                .getQueue()
                                .getFound()
                                .getId()
                        > next);
        trial.expect(
                "remove",
                () -> wire.command(to("queue", queue, "remove { value { integer: 5 }" + after)),
                List.of(5, 6),
                () -> new ArrayList<>(queue));
        trial.expect(
                "read the withheld items",
                () -> {
                    queue.putDelayed(7L, Trial.LONG);
                    queue.receive();
                },
                List.of(5, 7),
                () -> {
                    QueueWithheld deliveries = withheld(wire, queue, ByteString.EMPTY);
                    QueueWithheld delayed = withheld(wire, queue, deliveries.getNext());
                    return List.of(
                            deliveries.getValues(0).getInteger(),
                            delayed.getValues(0).getInteger());
                });
    }

    private static QueueWithheld withheld(Wire wire, SharedQueue<Long> queue, ByteString after) throws IOException {
        String page = "page { limit: 1 withheld: '" + TextFormat.escapeBytes(after) + "' }";
        return wire.query(to("queue", queue, page)).getQueue().getWithheld();
    }

    private static void maps(Trial trial, Wire wire) {
        SharedDict<Long, Long> dict = trial.create(client -> client.newDict(Long.class, Long.class));
        trial.expect("page through a dict", () -> dict.putAll(new TreeMap<>(Map.of(1L, 0L, 2L, 0L))), 2, () -> {
            long next = wire.query(to("dict", dict, "page { limit: 1 }"))
                    .getDict()
                    .getEntries()
                    .getNext();
            return wire.query(to("dict", dict, "page { limit: 1 after: " + next + " }"))
                    .getDict()
                    .getEntries()
                    .getEntries(0)
                    .getKey()
                    .getInteger();
        });
        trial.expect(
                "read the lifetimes",
                () -> dict.put(3L, 0L, Trial.LONG),
                List.of(false, false, true),
                () -> wire
                        .query(to("dict", dict, "page { limit: 9 lifetimes: true }"))
                        .getDict()
                        .getEntries()
                        .getLifetimesList()
                        .stream()
                        .map(lifetime -> lifetime.getTtlNanos() > 0)
                        .toList());
        SharedNamespace namespace = trial.create(HoldfastClient::newNamespace);
        trial.expect(
                "page through a namespace",
                () -> List.of("a", "b").forEach(name -> namespace.set(name, 0)),
                "b",
                () -> wire.query(to("namespace", namespace, "page { limit: 1 after: 'a' }"))
                        .getNamespace()
                        .getAttributes()
                        .getAttributes(0)
                        .getName());
        String prefix = trial.newName();
        trial.expect(
                "read the rights for a name",
                true,
                () -> wire.query("names { limit: 1 allowance: true prefix: '" + prefix + "' }")
                        .getNames()
                        .getAllowance()
                        .getCreate());
        List.of("a", "b").forEach(name -> trial.create(client -> client.event(prefix + name)));
        trial.expect(
                "page through names",
                prefix + "b",
                () -> wire.query("names { limit: 1 prefix: '" + prefix + "' after: '" + prefix + "a' }")
                        .getNames()
                        .getObjects(0)
                        .getName());
    }
}
