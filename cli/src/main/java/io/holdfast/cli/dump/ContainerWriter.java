// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.dump;

import io.holdfast.client.errors.NoSuchObjectException;
import io.holdfast.client.errors.ObjectDeletedException;
import io.holdfast.client.errors.ResourceExhaustedException;
import io.holdfast.protocol.Batch;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.MapEntry;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.statemachine.contents.ContentAdapter;
import io.holdfast.statemachine.contents.ContentAdapter.Entry;
import io.holdfast.statemachine.contents.ContentAdapter.Shape;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Writes the contents of one container, with as many lines in a command as fit. */
final class ContainerWriter {
    private final RawSession requests;
    private final Window window;
    private final Target container;
    private final ContentAdapter contents;
    private final boolean mayExpire;
    private final boolean isFresh;
    private final Batch<MapEntry> entries;

    /** The TTL or the delay that the lines of the batch share. */
    private long nanos;

    private long firstLine;
    private long lastLine;

    /** True if a command in flight may be sent again in halves. Later entries must not overtake it. */
    private boolean maySplit;

    ContainerWriter(
            RawSession requests,
            Window window,
            Target container,
            ContentAdapter contents,
            boolean mayExpire,
            int batch,
            long line) {
        this.requests = requests;
        this.window = window;
        this.container = container;
        this.contents = contents;
        this.mayExpire = mayExpire;
        this.isFresh = container.isFresh();
        this.entries = new Batch<>(batch, Batch.BYTES);
        this.lastLine = line;
    }

    /** Removes the contents, with one command if the kind has one. A dump overwrites all of a fixed shape. */
    void clear() {
        if (ContentAdapter.build(contents::clear).isPresent()) {
            track(0, send(contents::clear));
        } else if (contents.shape != Shape.SINGLE && contents.shape != Shape.CELLS) {
            contents.forEach(entry -> track(0, send(command -> contents.remove(command, entry.key()))));
        }
    }

    void add(Entry entry, long line) {
        long time = entry.isShutdown() ? -1 : entry.facts().getLeftNanos(); // a shutdown shares no command with items
        if (nanos != time) {
            flush();
            nanos = time;
        }
        MapEntry.Builder pair = MapEntry.newBuilder().setKey(entry.key()).setValue(entry.value());
        sendEntries(entries.add(pair.build()));
        firstLine = firstLine == 0 ? line : firstLine;
        lastLine = line;
    }

    /** Sends the collected lines. */
    void flush() {
        sendEntries(entries.take());
    }

    private void sendEntries(List<MapEntry> batch) {
        if (batch.isEmpty()) {
            return;
        }
        if (maySplit) {
            window.awaitAll();
        }
        maySplit = maySplit(batch);
        track(batch.stream().mapToInt(MapEntry::getSerializedSize).sum(), update(batch, nanos));
    }

    private boolean maySplit(List<MapEntry> batch) {
        return contents.shape.takesKeys() && !isFresh && batch.size() > 1;
    }

    /** Sends entries, and returns the wait for them. If they replace too large values, it sends each half. */
    private Runnable update(List<MapEntry> batch, long ttlNanos) {
        Runnable await = send(command -> contents.load(command, batch, ttlNanos, isFresh));
        return () -> {
            try {
                await.run();
            } catch (ResourceExhaustedException e) {
                if (!e.bound().equals("weight-per-command") || !maySplit(batch)) {
                    throw e;
                }
                update(batch.subList(0, batch.size() / 2), ttlNanos).run();
                update(batch.subList(batch.size() / 2, batch.size()), ttlNanos).run();
            }
        };
    }

    private Runnable send(Consumer<Command.Builder> command) {
        Supplier<Reply> reply =
                ContentAdapter.build(command).map(requests::send).orElse(Reply::getDefaultInstance);
        return () -> {
            if (reply.get().hasTimedOut()) {
                throw Load.queueIsFull();
            }
        };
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
