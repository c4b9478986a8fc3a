// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.core;

import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.UnknownFields;
import io.holdfast.statemachine.log.LogEntry;
import io.holdfast.statemachine.log.LogItem;

/**
 * Parses log entries, and detects content that this version does not know. A newer version changes its state by such
 * content, so a node that ignored it would diverge. The node must stop before it changes anything.
 */
public final class LogEntryParser {
    /** Parser that drops the fields that this version does not know. */
    private static final Parser<LogEntry> KNOWN = DiscardUnknownFieldsParser.wrap(LogEntry.parser());

    private LogEntryParser() {}

    /**
     * Parses an entry.
     *
     * @throws IllegalStateException if the entry has a field that this version does not know
     */
    public static LogEntry parse(long index, byte[] bytes) throws InvalidProtocolBufferException {
        LogEntry known = KNOWN.parseFrom(bytes);
        if (known.getSerializedSize() == bytes.length) {
            return known; // nothing was left out
        }
        LogEntry entry = LogEntry.parseFrom(bytes);
        if (UnknownFields.areIn(entry)) {
            throw unknown(index, "a field");
        }
        return entry;
    }

    /** Checks that this version knows the format of the entry and the type of each item. */
    static void checkItems(long index, LogEntry entry) {
        if (entry.getVersion() > ClusterVersions.LATEST) {
            throw unknown(index, "a format (" + entry.getVersion() + ")");
        }
        for (LogItem item : entry.getItemsList()) {
            if (item.getItemCase() == LogItem.ItemCase.ITEM_NOT_SET) {
                throw unknownItem(index);
            }
        }
    }

    static IllegalStateException unknownItem(long index) {
        return unknown(index, "an item");
    }

    private static IllegalStateException unknown(long index, String content) {
        return new IllegalStateException("entry " + index + " has " + content
                + " that this version does not know; none of the entry was applied."
                + " Upgrade this node to the release of the leader.");
    }
}
