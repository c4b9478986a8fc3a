// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.watch;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.UnsafeByteOperations;
import com.google.protobuf.WireFormat;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.EventBatch;
import io.holdfast.protocol.v1.WatchEvent;
import io.holdfast.protocol.v1.WatchResponse;
import io.holdfast.statemachine.history.Batch;
import io.holdfast.statemachine.history.FeedRules;
import io.holdfast.statemachine.history.WatchFilter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Batch of events, serialized once as an element of {@code WatchResponse.batches}. A response is a concatenation of
 * such elements, so all watchers share these bytes. It keeps no decoded values, which may need ten times the heap.
 * Immutable.
 */
final class EncodedBatch {
    /** Estimated bytes of the objects of one event or batch on the heap, without its texts. */
    private static final int OVERHEAD = 128;

    /**
     * Fields of an event that filters need, and its range in the bytes of the batch.
     *
     * @param key the beginning of the key; empty if the key is not text; null if the event has no key
     */
    record Event(long revision, String name, @Nullable String key, int offset, int length) {}

    private final byte[] bytes;
    private final ByteString whole;
    private final List<Event> events;
    private final long revision;
    private final long weight;

    EncodedBatch(Batch batch) {
        bytes = element(batch.encoded().size());
        int offset = bytes.length - batch.encoded().size();
        batch.encoded().copyTo(bytes, offset);
        whole = UnsafeByteOperations.unsafeWrap(bytes);
        events = new ArrayList<>(batch.events().size());
        long texts = 0;
        for (WatchEvent event : batch.events()) {
            String key = keyOf(event);
            int length = CodedOutputStream.computeMessageSize(EventBatch.EVENTS_FIELD_NUMBER, event);
            events.add(new Event(event.getRevision(), event.getName(), key, offset, length));
            offset += length;
            texts += event.getName().length() + (key == null ? 0 : key.length());
        }
        revision = batch.revision();
        weight = bytes.length + 2 * texts + OVERHEAD * (events.size() + 1L);
    }

    /** Returns an element of the field that has its tag and length, and then room for a batch of that size. */
    private static byte[] element(int size) {
        int field = WatchResponse.BATCHES_FIELD_NUMBER;
        byte[] element = new byte
                [CodedOutputStream.computeTagSize(field) + CodedOutputStream.computeUInt32SizeNoTag(size) + size];
        CodedOutputStream out = CodedOutputStream.newInstance(element);
        try {
            out.writeTag(field, WireFormat.WIRETYPE_LENGTH_DELIMITED);
            out.writeUInt32NoTag(size);
        } catch (IOException e) {
            throw new UncheckedIOException("the header exceeds its computed size", e);
        }
        return element;
    }

    private static @Nullable String keyOf(WatchEvent event) {
        String key = switch (event.getChangeCase()) {
            case PUT -> event.getPut().getKey().getText();
            case REMOVED -> event.getRemoved().getKey().getText();
            case GRANTED -> ofLock(event.getGranted().getKey());
            case RELEASED -> ofLock(event.getReleased().getKey());
            default -> null;
        };
        return key == null ? null : key.substring(0, Math.min(key.length(), Limits.KEY_PREFIX_BYTES));
    }

    private static @Nullable String ofLock(String key) {
        return key.isEmpty() ? null : key;
    }

    List<Event> events() {
        return events;
    }

    /** Returns the revision of the last event. */
    long revision() {
        return revision;
    }

    /** Returns an estimate of the bytes that this batch uses on the heap. */
    long weight() {
        return weight;
    }

    /** Returns the events that {@link WatchFilter#select} returns, as such an element; no bytes if there are none. */
    ByteString select(WatchFilter filter, long after) {
        int count = 0;
        int length = 0;
        for (Event event : events) {
            if (isSelected(event, filter, after)) {
                count++;
                length += event.length();
            }
        }
        if (count == events.size()) {
            return whole;
        }
        return count == 0 ? ByteString.EMPTY : copy(filter, after, length);
    }

    private static boolean isSelected(Event event, WatchFilter filter, long after) {
        String key = event.key();
        return event.revision() > after
                && FeedRules.covers(filter.feed(), event.name())
                && (key == null || key.startsWith(filter.keyPrefix()));
    }

    private ByteString copy(WatchFilter filter, long after, int length) {
        byte[] part = element(length);
        int offset = part.length - length;
        for (Event event : events) {
            if (isSelected(event, filter, after)) {
                System.arraycopy(bytes, event.offset(), part, offset, event.length());
                offset += event.length();
            }
        }
        return UnsafeByteOperations.unsafeWrap(part);
    }
}
