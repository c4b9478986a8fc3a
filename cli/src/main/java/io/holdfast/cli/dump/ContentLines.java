// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.dump;

import com.google.protobuf.ByteString;
import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.ArrayGetRange;
import io.holdfast.protocol.v1.ArrayPage;
import io.holdfast.protocol.v1.Cells;
import io.holdfast.protocol.v1.DictEntries;
import io.holdfast.protocol.v1.DictPage;
import io.holdfast.protocol.v1.Inspection;
import io.holdfast.protocol.v1.ListPage;
import io.holdfast.protocol.v1.MapEntry;
import io.holdfast.protocol.v1.NamespaceAttribute;
import io.holdfast.protocol.v1.NamespaceAttributes;
import io.holdfast.protocol.v1.NamespacePage;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.QueueAnswer;
import io.holdfast.protocol.v1.QueueInspection;
import io.holdfast.protocol.v1.QueueItems;
import io.holdfast.protocol.v1.QueuePage;
import io.holdfast.protocol.v1.QueueWithheld;
import io.holdfast.protocol.v1.SetElements;
import io.holdfast.protocol.v1.SetPage;
import io.holdfast.protocol.v1.Value;
import io.holdfast.server.remote.CommandFailedException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Writes the contents of one container, page by page. */
record ContentLines(
        Inspection container,
        Function<Query.Builder, Answer> cursor,
        ValueWriter values,
        Consumer<Object> out,
        Consumer<String> warn) {
    static final int PAGE = 1_000;

    /** Number of cells in a line. They fit into a value of 1 KiB. */
    private static final int CELLS = 100;

    void write() {
        Query.Builder query = Query.newBuilder();
        long id = container.getObject();
        Supplier<Answer> next = () -> cursor.apply(query);
        switch (container.getKind()) {
            case KIND_VALUE -> element(container.getValue().getValue());
            case KIND_DICT ->
                dict(
                        query.getDictBuilder()
                                .setObject(id)
                                .getPageBuilder()
                                .setLimit(PAGE)
                                .setLifetimes(true),
                        next);
            case KIND_SET ->
                set(query.getSetBuilder().setObject(id).getPageBuilder().setLimit(PAGE), next);
            case KIND_LIST ->
                list(query.getListBuilder().setObject(id).getPageBuilder().setLimit(PAGE), next);
            case KIND_QUEUE ->
                queue(query.getQueueBuilder().setObject(id).getPageBuilder().setLimit(PAGE), next);
            case KIND_NAMESPACE ->
                namespace(
                        query.getNamespaceBuilder()
                                .setObject(id)
                                .getPageBuilder()
                                .setLimit(PAGE),
                        next);
            case KIND_ARRAY -> array(query.getArrayBuilder().setObject(id).getGetRangeBuilder(), next);
            default -> throw new IllegalStateException(container.getKind() + " is no container");
        }
    }

    private void element(Value value) {
        out.accept(Fields.of("value", values.write(value)));
    }

    private void timed(Map<String, @Nullable Object> line, String field, long nanos) {
        if (nanos != 0) {
            line.put(field, Duration.ofNanos(nanos));
        }
        out.accept(line);
    }

    private void dict(DictPage.Builder page, Supplier<Answer> next) {
        do {
            DictEntries entries = next.get().getDict().getEntries();
            requireSupport(entries.getLifetimesCount() == entries.getEntriesCount());
            for (int i = 0; i < entries.getEntriesCount(); i++) {
                MapEntry entry = entries.getEntries(i);
                Value value = entry.getValue().toBuilder()
                        .setFingerprint(entries.getFingerprintsOrDefault(i, ByteString.EMPTY))
                        .build();
                if (!entries.getLifetimes(i).getBound()) {
                    timed(
                            values.entry(entry.getKey(), value),
                            "ttl",
                            entries.getLifetimes(i).getTtlNanos());
                }
            }
            page.setAfter(entries.getNext());
        } while (page.getAfter() != 0);
        if (container.getDict().getBoundEntries() > 0) {
            warn.accept("left out the entries of '" + Dump.label(container) + "' that end with a session: "
                    + container.getDict().getBoundEntries());
        }
    }

    private void set(SetPage.Builder page, Supplier<Answer> next) {
        do {
            SetElements elements = next.get().getSet().getElements();
            elements.getElementsList().forEach(this::element);
            page.setAfter(elements.getNext());
        } while (page.getAfter() != 0);
    }

    private void list(ListPage.Builder page, Supplier<Answer> next) {
        while (page.getSkip() < container.getList().getSize()) {
            List<Value> elements = next.get().getList().getElements().getElementsList();
            elements.forEach(this::element);
            page.setSkip(page.getSkip() + elements.size());
        }
    }

    private void queue(QueuePage.Builder page, Supplier<Answer> next) {
        QueueInspection queue = container.getQueue();
        long withheld = queue.getDelivered() + queue.getDelayed();
        if (withheld > 0 && queue.getState() != QueueInspection.State.CLOSED) { // a closed queue drops them
            withheld(page.setWithheld(ByteString.EMPTY), next);
            page.clearWithheld();
        }
        do {
            QueueItems items = next.get().getQueue().getItems();
            items.getItemsList().forEach(item -> element(item.getValue()));
            page.setAfter(items.getNext());
        } while (page.getAfter() != 0);
        if (queue.getState() != QueueInspection.State.OPEN) {
            out.accept(Map.of("shutdown", true));
        }
    }

    private void withheld(QueuePage.Builder page, Supplier<Answer> next) {
        do {
            QueueAnswer answer = next.get().getQueue();
            requireSupport(answer.hasWithheld());
            QueueWithheld items = answer.getWithheld();
            for (int i = 0; i < items.getValuesCount(); i++) {
                timed(Fields.of("value", values.write(items.getValues(i))), "delay", items.getDelayNanos(i));
            }
            page.setWithheld(items.getNext());
        } while (!page.getWithheld().isEmpty());
    }

    private void namespace(NamespacePage.Builder page, Supplier<Answer> next) {
        do {
            NamespaceAttributes attributes = next.get().getNamespace().getAttributes();
            for (NamespaceAttribute each : attributes.getAttributesList()) {
                out.accept(
                        values.entry(Value.newBuilder().setText(each.getName()).build(), each.getValue()));
            }
            page.setAfter(attributes.getNext());
        } while (!page.getAfter().isEmpty());
    }

    private void array(ArrayGetRange.Builder range, Supplier<Answer> next) {
        do {
            ArrayPage page = next.get().getArray().getPage();
            List<?> cells = cells(page.getCells());
            for (int from = 0; from < cells.size(); from += CELLS) {
                Map<String, @Nullable Object> line = Fields.of("index", range.getSkip() + from);
                line.put("cells", cells.subList(from, Math.min(cells.size(), from + CELLS)));
                out.accept(line);
            }
            range.setSkip(page.getNext());
        } while (range.getSkip() != 0);
    }

    private static List<?> cells(Cells cells) {
        return switch (cells.getCellsCase()) {
            case INTEGERS, CELLS_NOT_SET -> cells.getIntegers().getValuesList();
            case UNSIGNED ->
                cells.getUnsigned().getValuesList().stream()
                        .map(cell -> new BigInteger(Long.toUnsignedString(cell)))
                        .toList();
            case REALS ->
                cells.getReals().getValuesList().stream().map(ValueWriter::real).toList();
            case TEXT ->
                cells.getText().codePoints().mapToObj(Character::toString).toList();
        };
    }

    private void requireSupport(boolean isSupported) {
        if (!isSupported) {
            throw new CommandFailedException("the release of the leader cannot report all of '" + Dump.label(container)
                    + "'; upgrade the cluster");
        }
    }
}
