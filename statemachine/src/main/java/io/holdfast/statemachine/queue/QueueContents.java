// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.queue;

import com.google.protobuf.ByteString;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.ContentEntry;
import io.holdfast.protocol.v1.Inspection;
import io.holdfast.protocol.v1.MapEntry;
import io.holdfast.protocol.v1.QueueAnswer;
import io.holdfast.protocol.v1.QueueInspection;
import io.holdfast.protocol.v1.QueuePage;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.contents.ContentAdapter;
import io.holdfast.statemachine.core.Conditions;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The items of a queue, by their ids. */
public final class QueueContents extends ContentAdapter {
    private final long maxsize = source.object().getParameters().getQueue().getMaxsize();
    private long loaded;

    /** True for a bounded queue that has other items. Each item goes alone, into the room that consumers make. */
    private boolean keepsMaxsize;

    public QueueContents(Source source) {
        super(source, Shape.SEQUENCE, Limits.BULK_VALUES);
    }

    @Override
    public Page page(String after, int limit) {
        var page = QueuePage.newBuilder().setAfter(position(after)).setLimit(limit);
        var found = read(page).getItems();
        var items = found.getItemsList().stream().map(item -> {
            var facts = ContentEntry.newBuilder().setDeliveries(item.getDeliveries());
            return new Entry(Conditions.of(item.getId()), item.getValue(), facts.build(), 0);
        });
        return new Page(items, found.getNext());
    }

    @Override
    public Optional<Entry> find(Value key) {
        return first(Long.toString(Math.max(0, index(key) - 1))).filter(item -> key.equals(item.key()));
    }

    @Override
    public void remove(Command.Builder command, Value key) {
        command.getQueueBuilder().setObject(id).getRemoveItemBuilder().setId(index(key));
    }

    @Override
    public void clear(Command.Builder command) {
        command.getQueueBuilder().setObject(id).getClearBuilder();
    }

    @Override
    public List<String> options() {
        return List.of("delay", "shutdown");
    }

    @Override
    public boolean isShutDown() {
        return source.object().getQueue().getState() != QueueInspection.State.OPEN;
    }

    @Override
    public boolean isConsumed() {
        return true;
    }

    @Override
    public void dump(Consumer<Entry> out) {
        QueueInspection queue = source.object().getQueue();
        var page = QueuePage.newBuilder().setLimit(PAGE).setWithheld(ByteString.EMPTY);
        // A closed queue drops its deliveries and delayed items.
        boolean more =
                queue.getDelivered() + queue.getDelayed() > 0 && queue.getState() != QueueInspection.State.CLOSED;
        while (more) {
            QueueAnswer answer = read(page);
            require(answer.hasWithheld(), "the leader cannot report deliveries and delayed items; upgrade it");
            var items = answer.getWithheld();
            for (int i = 0; i < items.getValuesCount(); i++) {
                out.accept(new Entry(Conditions.of(0), items.getValues(i), items.getDelayNanos(i)));
            }
            more = !page.setWithheld(items.getNext()).getWithheld().isEmpty();
        }
        forEach(out);
        if (isShutDown()) {
            out.accept(SHUTDOWN);
        }
    }

    @Override
    public int beginMerge(Supplier<Inspection> present) {
        if (maxsize > 0) {
            QueueInspection queue = present.get().getQueue();
            keepsMaxsize = queue.getSize() + queue.getDelayed() > 0;
        }
        return keepsMaxsize ? 1 : batch;
    }

    @Override
    public void load(Command.Builder command, List<MapEntry> entries, long nanos, boolean isNew) {
        if (entries.get(0).getValue().equals(SHUTDOWN.value())) {
            command.getQueueBuilder().setObject(id).getShutdownBuilder();
            return;
        }
        loaded += entries.size();
        var put = command.getQueueBuilder().setObject(id).getPutBuilder();
        put.setDelayNanos(nanos).setTimeoutNanos(0).setBeyondMaxsize(!keepsMaxsize && maxsize > 0 && loaded > maxsize);
        entries.forEach(entry -> put.addValues(entry.getValue()));
    }

    private QueueAnswer read(QueuePage.Builder page) {
        return ask(query -> query.getQueueBuilder().setObject(id).setPage(page)).getQueue();
    }

    /** Returns a page of the delayed items of a queue, in the order in which they are due. Their keys are tickets. */
    public Page delayed(String after, int limit) {
        var rows = Objects.requireNonNull(source.rows());
        View view = rows.view();
        var queue = view.require(Tables.QUEUES, Tables.QUEUES.key(id));
        String[] parts = (after.contains("-") ? after : after + "-").split("-", 2);
        Key given = QueueTables.QUEUE_DELAYED.key(queue.getContents(), position(parts[0]), position(parts[1]));
        Key from = Collections.max(List.of(given, Key.of(queue.getDelayedFrom())));
        Key to = QueueTables.QUEUE_DELAYED.key(queue.getContents()).afterPrefix();
        List<Entry> items = new ArrayList<>();
        for (var item : view.some(QueueTables.QUEUE_DELAYED, from, to, limit)) {
            var facts = ContentEntry.newBuilder()
                    .setDeliveries(item.row().getDeliveries())
                    .setLeftNanos(Math.max(1, item.key().number(1) - rows.now()));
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
