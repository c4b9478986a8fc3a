// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.dump;

import io.holdfast.client.errors.NoSuchObjectException;
import io.holdfast.client.errors.ObjectDeletedException;
import io.holdfast.client.errors.ResourceExhaustedException;
import io.holdfast.protocol.Batch;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.DictUpdate;
import io.holdfast.protocol.v1.MapEntry;
import io.holdfast.protocol.v1.NamespaceAttributes;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.protocol.v1.Slice;
import io.holdfast.protocol.v1.Value;
import java.util.List;
import java.util.function.Supplier;

/** Writes the contents of one container, with as many lines in a command as fit. */
final class ContainerWriter {
    private final RawSession requests;
    private final Window window;
    private final Target container;
    private final Parameters parameters;
    private final boolean mayExpire;
    private final Batch<MapEntry> entries = new Batch<>(Batch.KEYS, Batch.BYTES);
    private final Batch<Value> elements;

    /** The TTL or the delay that the lines of the batch share. */
    private long nanos;

    private long firstLine;
    private long lastLine;
    private long items;

    /** The index from which all cells are zero. Such cells are not written, because they would then take room. */
    private long zeroFrom;

    /** True if a command in flight may be sent again in halves. Later entries must not overtake it. */
    private boolean maySplit;

    ContainerWriter(RawSession requests, Window window, Target container, boolean mayExpire, long line) {
        this.requests = requests;
        this.window = window;
        this.container = container;
        this.parameters = container.parameters;
        this.mayExpire = mayExpire;
        this.elements = new Batch<>(parameters.hasSet() ? Batch.KEYS : Limits.BULK_VALUES, Batch.BYTES);
        this.zeroFrom = container.isNew() && !parameters.getArray().hasInitial() ? 0 : Long.MAX_VALUE;
        this.lastLine = line;
    }

    /** Removes the contents. A dump overwrites all of a value or an array. */
    void clear() {
        Command.Builder command = Command.newBuilder();
        if (parameters.hasDict()) {
            command.getDictBuilder().setObject(container.id()).getClearBuilder();
        } else if (parameters.hasList()) {
            command.getListBuilder().setObject(container.id()).getClearBuilder();
        } else if (parameters.hasQueue()) {
            command.getQueueBuilder().setObject(container.id()).getClearBuilder();
        } else if (parameters.hasSet()) {
            command.getSetBuilder().setObject(container.id()).getUpdateBuilder().setClear(true);
        } else if (parameters.hasNamespace()) {
            clearNamespace();
        }
        if (command.getOperationCase() != Command.OperationCase.OPERATION_NOT_SET) {
            send(command);
        }
    }

    private void clearNamespace() {
        String after = "";
        do {
            Query.Builder query = Query.newBuilder();
            query.getNamespaceBuilder()
                    .setObject(container.id())
                    .getPageBuilder()
                    .setAfter(after)
                    .setLimit(ContentLines.PAGE)
                    .setNamesOnly(true);
            NamespaceAttributes page = requests.ask(query).getNamespace().getAttributes();
            page.getAttributesList().forEach(each -> {
                Command.Builder command = Command.newBuilder();
                command.getNamespaceBuilder()
                        .setObject(container.id())
                        .getDeleteBuilder()
                        .setName(each.getName());
                send(command);
            });
            after = page.getNext();
        } while (!after.isEmpty());
    }

    void add(Content content, long line) {
        if (content instanceof Content.Entry each && parameters.hasDict()) {
            flushUnless(each.ttlNanos());
            sendEntries(entries.add(each.entry()));
        } else if (content instanceof Content.Element each && !parameters.hasValue()) {
            flushUnless(each.delayNanos());
            sendElements(elements.add(each.value()));
        } else {
            flush();
            lastLine = line;
            sendAlone(content);
            return;
        }
        firstLine = firstLine == 0 ? line : firstLine;
        lastLine = line;
    }

    private void flushUnless(long sameNanos) {
        if (nanos != sameNanos) {
            flush();
            nanos = sameNanos;
        }
    }

    /** Sends the collected lines. */
    void flush() {
        sendEntries(entries.take());
        sendElements(elements.take());
    }

    private void sendAlone(Content content) {
        Command.Builder command = Command.newBuilder();
        if (content instanceof Content.Entry each) {
            command.getNamespaceBuilder()
                    .setObject(container.id())
                    .getSetBuilder()
                    .setName(each.entry().getKey().getText())
                    .setValue(each.entry().getValue());
        } else if (content instanceof Content.Element each) {
            command.getValueBuilder().setObject(container.id()).getSetBuilder().setValue(each.value());
        } else if (content instanceof Content.Range range) {
            if (range.index() >= zeroFrom && range.isZero()) {
                return;
            }
            zeroFrom = Math.max(zeroFrom, range.end());
            command.getArrayBuilder()
                    .setObject(container.id())
                    .getSetRangeBuilder()
                    .setCells(range.cells())
                    .setSlice(Slice.newBuilder().setStart(range.index()).setStop(range.end()));
        } else {
            command.getQueueBuilder().setObject(container.id()).getShutdownBuilder();
        }
        send(command);
    }

    private void sendElements(List<Value> values) {
        if (values.isEmpty()) {
            return;
        }
        Command.Builder command = Command.newBuilder();
        if (parameters.hasSet()) {
            command.getSetBuilder().setObject(container.id()).getUpdateBuilder().addAllAdd(values);
        } else if (parameters.hasList()) {
            command.getListBuilder()
                    .setObject(container.id())
                    .getExtendBuilder()
                    .addAllValues(values);
        } else {
            items += values.size();
            long maxsize = parameters.getQueue().getMaxsize();
            command.getQueueBuilder()
                    .setObject(container.id())
                    .getPutBuilder()
                    .addAllValues(values)
                    .setDelayNanos(nanos)
                    .setTimeoutNanos(0)
                    .setBeyondMaxsize(maxsize > 0 && items > maxsize);
        }
        send(command);
    }

    private void sendEntries(List<MapEntry> batch) {
        if (batch.isEmpty()) {
            return;
        }
        if (maySplit) {
            window.awaitAll();
        }
        maySplit = !container.isNew() && batch.size() > 1;
        track(batch.stream().mapToInt(MapEntry::getSerializedSize).sum(), update(batch, nanos));
    }

    /** Sends entries, and returns the wait for them. If they replace too large values, it sends each half. */
    private Runnable update(List<MapEntry> batch, long ttlNanos) {
        Command.Builder command = Command.newBuilder();
        DictUpdate.Builder update = command.getDictBuilder()
                .setObject(container.id())
                .getUpdateBuilder()
                .addAllEntries(batch);
        if (ttlNanos != 0) {
            update.setTtlNanos(ttlNanos);
        }
        Supplier<Reply> reply = requests.send(command.build());
        return () -> {
            try {
                Reply unused = reply.get();
            } catch (ResourceExhaustedException e) {
                if (!e.bound().equals("weight-per-command") || batch.size() == 1 || container.isNew()) {
                    throw e;
                }
                update(batch.subList(0, batch.size() / 2), ttlNanos).run();
                update(batch.subList(batch.size() / 2, batch.size()), ttlNanos).run();
            }
        };
    }

    private void send(Command.Builder builder) {
        Command command = builder.build();
        Supplier<Reply> reply = requests.send(command);
        track(command.getSerializedSize(), () -> {
            if (reply.get().hasTimedOut()) {
                throw Load.queueIsFull();
            }
        });
    }

    private void track(int bytes, Runnable await) {
        window.add(firstLine == 0 ? lastLine : firstLine, lastLine, bytes, () -> {
            try {
                await.run();
            } catch (ObjectDeletedException e) {
                if (!mayExpire || exists()) { // the deleted object may be one that a value refers to
                    throw e;
                }
            }
        });
        firstLine = 0;
    }

    private boolean exists() {
        try {
            return requests.inspect(container.label).get().getObject() == container.id();
        } catch (NoSuchObjectException e) {
            return false;
        }
    }
}
