// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import io.holdfast.statemachine.core.ApplyListener;
import io.holdfast.statemachine.core.ApplyResult;
import io.holdfast.statemachine.core.ReadContext;
import io.holdfast.statemachine.log.LogEntry;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;

/**
 * One log entry, before and while it is replicated. The leader receives this same object when it applies the entry, and
 * passes the results to the listener.
 */
public final class LogBatch implements Message {
    private final LogEntry entry;
    private final ByteString content;
    private final Listener listener;

    /**
     * Listener of one entry. Its calls never overlap with those of another listener, or with applying another entry.
     */
    public interface Listener extends ApplyListener {
        @Override
        void onCommitted();

        /** Receives the results of the entry. The entry has been applied as far as its budget of work allowed. */
        void applied(ApplyResult applied);

        /** Replaces {@link #applied} for a batch that was confirmed without a log entry. */
        void confirmed();

        @Override
        void onPosition(int position, ReadContext context);
    }

    public LogBatch(LogEntry entry, Listener listener) {
        this.entry = entry;
        this.content = UnsafeByteOperations.unsafeWrap(entry.toByteArray());
        this.listener = listener;
    }

    public LogEntry entry() {
        return entry;
    }

    public Listener listener() {
        return listener;
    }

    @Override
    public ByteString getContent() {
        return content;
    }
}
