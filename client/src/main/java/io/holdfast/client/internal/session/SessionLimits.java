// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.session;

import static io.holdfast.protocol.Limits.BULK_VALUES;
import static io.holdfast.protocol.Limits.UPDATE_ENTRIES;

import com.google.protobuf.Message;
import io.holdfast.client.internal.codec.WireValues;
import io.holdfast.protocol.Batch;
import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.Fingerprints;
import io.holdfast.protocol.v1.Cells;
import io.holdfast.protocol.v1.MapEntry;
import io.holdfast.protocol.v1.Value;
import io.holdfast.protocol.v1.Welcome;
import java.util.List;
import java.util.function.ToLongFunction;

/** Limits that the cluster has sent when the session was opened. The client refuses requests that exceed them. */
public record SessionLimits(
        int maxInFlight, int maxValueBytes, int maxKeyBytes, int maxFrameBytes, int clusterVersion) {

    /**
     * Limits of a session that is not open yet. They refuse nothing. The sender checks the size of a request when the
     * session is open, and the cluster checks its values.
     */
    static final SessionLimits UNKNOWN = new SessionLimits(1, Integer.MAX_VALUE, Integer.MAX_VALUE, Integer.MAX_VALUE);

    /** Maximum overhead of a request within a frame, in bytes. */
    private static final int ENVELOPE_BYTES = 16;

    /**
     * Target size of a frame with several requests, in bytes. The node can answer the first frames while it receives
     * later ones.
     */
    private static final int GOOD_FRAME_BYTES = 64 << 10;

    /** Creates the limits of a cluster of the first version. */
    SessionLimits(int maxInFlight, int maxValueBytes, int maxKeyBytes, int maxFrameBytes) {
        this(maxInFlight, maxValueBytes, maxKeyBytes, maxFrameBytes, ClusterVersions.FIRST);
    }

    static SessionLimits of(Welcome welcome) {
        return new SessionLimits(
                Math.max(1, welcome.getMaxInFlight()),
                boundOf(welcome.getMaxValueBytes()),
                boundOf(welcome.getMaxKeyBytes()),
                boundOf(welcome.getMaxFrameBytes()),
                welcome.getClusterVersion());
    }

    /** Returns the limit, or {@link Integer#MAX_VALUE} if it is 0 or does not fit into an int. */
    private static int boundOf(int limit) {
        return limit <= 0 ? Integer.MAX_VALUE : limit;
    }

    /**
     * Returns the maximum number of in-flight commands that can wait. The rest of the window is reserved for commands
     * that end such waits, for example releases. Commands that the cluster has reported as waiting are not in flight.
     */
    int maxWaiting() {
        return Math.max(1, maxInFlight - Math.max(1, maxInFlight / 8));
    }

    /** Returns the maximum sum of the {@link #costOf costs} of several requests in one frame. */
    int frameBudget() {
        return Math.max(1, Math.min(GOOD_FRAME_BYTES, maxFrameBytes - ENVELOPE_BYTES));
    }

    static int costOf(int requestBytes) {
        return requestBytes + ENVELOPE_BYTES;
    }

    /** Returns whether a request fits into a frame, including the acknowledgements that the sender adds. */
    boolean fitsFrame(int requestBytes) {
        return requestBytes <= maxFrameBytes - maxFrameBytes / 64;
    }

    /**
     * Returns the value, without a fingerprint that the cluster would not accept.
     *
     * @throws IllegalArgumentException if the value exceeds the limit
     */
    public Value checkedValue(Value value) {
        return checked(value, maxValueBytes, "value", "limits.value-bytes");
    }

    /**
     * Returns the cells themselves. The size limit of a value applies to their sum.
     *
     * @throws IllegalArgumentException if the cells exceed the limit
     */
    public Cells checkedCells(Cells cells) {
        checkSize(cells.getSerializedSize(), maxValueBytes, "range of cells", "limits.value-bytes");
        return cells;
    }

    /**
     * Returns the key, without a fingerprint that the cluster would not accept.
     *
     * @throws IllegalArgumentException if the key exceeds the limit, or contains a value that a key must not contain
     */
    public Value checkedKey(Value key) {
        if (!WireValues.isKey(WireValues.notTooDeep(key, "key"))) {
            throw new IllegalArgumentException("A key must not contain a shared object, a NaN or an opaque value. "
                    + "For records, enums, Instants and UUIDs, use a typed codec: client.dict(name, "
                    + "client.codec(UUID.class), …).");
        }
        return checked(key, maxKeyBytes, "key", "for a key");
    }

    /** Returns an empty batch for a bulk operation. If the limits are not known yet, those of this release apply. */
    public <T extends Message> Batch<T> batch(int mostItems) {
        return new Batch<>(mostItems, maxBulkBytes());
    }

    /**
     * Checks that one command can carry these values.
     *
     * @throws IllegalArgumentException if there are too many values or bytes
     */
    public void checkBulk(int values, long bytes) {
        if (values > BULK_VALUES || bytes > maxBulkBytes()) {
            throw new IllegalArgumentException("One command carries at most " + BULK_VALUES + " values and "
                    + maxBulkBytes() + " bytes; these are " + values + " values with " + bytes
                    + " bytes. Use several commands.");
        }
    }

    /** Returns the values after {@link #checkBulk}. They lose their fingerprints if they fit only without them. */
    public List<Value> checkedBulk(List<Value> values, ToLongFunction<Value> bytes) {
        List<Value> sent = values.stream().mapToLong(bytes).sum() <= maxBulkBytes()
                ? values
                : values.stream().map(Fingerprints::without).toList();
        checkBulk(sent.size(), sent.stream().mapToLong(bytes).sum());
        return sent;
    }

    /** Returns the entries after {@link #checkUpdate}. They lose their fingerprints if they fit only without them. */
    public List<MapEntry> checkedUpdate(List<MapEntry> entries) {
        List<MapEntry> sent = bytesOf(entries) <= maxBulkBytes()
                ? entries
                : entries.stream()
                        .map(entry -> MapEntry.newBuilder()
                                .setKey(Fingerprints.without(entry.getKey()))
                                .setValue(Fingerprints.without(entry.getValue()))
                                .build())
                        .toList();
        checkUpdate(sent.size(), bytesOf(sent));
        return sent;
    }

    private static long bytesOf(List<MapEntry> entries) {
        return entries.stream().mapToLong(MapEntry::getSerializedSize).sum();
    }

    /**
     * Checks that one command can write these entries of a dict.
     *
     * @throws IllegalArgumentException if there are too many entries or bytes
     */
    public void checkUpdate(int entries, long bytes) {
        if (entries > UPDATE_ENTRIES || bytes > maxBulkBytes()) {
            throw new IllegalArgumentException("One command writes at most " + UPDATE_ENTRIES + " entries and "
                    + maxBulkBytes() + " bytes; these are " + entries + " entries with " + bytes
                    + " bytes. Use several commands, or putAll.");
        }
    }

    /**
     * Returns the maximum size of the values in one command, which must fit into a frame with its guards and
     * acknowledgements.
     */
    private int maxBulkBytes() {
        return maxFrameBytes - maxFrameBytes / 16;
    }

    private Value checked(Value value, int bound, String what, String by) {
        WireValues.notTooDeep(value, what);
        checkSize(Fingerprints.sizeWithout(value), bound, what, by);
        boolean isAccepted = clusterVersion >= ClusterVersions.FINGERPRINTS && value.getSerializedSize() <= bound;
        return isAccepted ? value : Fingerprints.without(value);
    }

    private static void checkSize(int size, int bound, String what, String by) {
        if (size > bound) {
            throw new IllegalArgumentException("This " + what + " has " + size
                    + " bytes when encoded; the cluster takes " + bound + " (" + by + "). Store a smaller value, or "
                    + "several ones.");
        }
    }
}
