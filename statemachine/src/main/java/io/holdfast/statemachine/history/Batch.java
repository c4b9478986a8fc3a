// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.history;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.holdfast.protocol.v1.EventBatch;
import io.holdfast.protocol.v1.WatchEvent;
import io.holdfast.statemachine.store.StoreException;
import java.util.List;

/**
 * Events of one item, timer or deferred task. Immutable, so any thread may use it.
 *
 * @param events at least one event; their revisions never decrease
 * @param encoded the same events as a serialized {@link EventBatch}
 */
public record Batch(List<WatchEvent> events, ByteString encoded) {
    /** Encodes the events. */
    public static Batch of(List<WatchEvent> events) {
        EventBatch batch = EventBatch.newBuilder().addAllEvents(events).build();
        return new Batch(batch.getEventsList(), batch.toByteString());
    }

    /** Decodes a batch of the history. */
    public static Batch parse(ByteString encoded) {
        try {
            return new Batch(EventBatch.parseFrom(encoded).getEventsList(), encoded);
        } catch (InvalidProtocolBufferException e) {
            throw new StoreException("cannot parse a batch of HISTORY: the store is damaged", e);
        }
    }

    /** Returns the revision of the last event. All events of later batches have greater ones. */
    public long revision() {
        return events.get(events.size() - 1).getRevision();
    }
}
