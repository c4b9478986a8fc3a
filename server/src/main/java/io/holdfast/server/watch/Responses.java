// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.watch;

import com.google.protobuf.ByteString;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.WatchResponse;
import java.util.List;
import java.util.OptionalLong;

/** Serializes the messages of a watch. */
final class Responses {
    /** Upper bound on the bytes that a message adds to its batches or to its fragment. */
    static final int OVERHEAD = 32;

    private Responses() {}

    /** Returns a response with serialized batches. The fields of a protobuf message may be concatenated. */
    static byte[] of(List<ByteString> batches, long through, OptionalLong ageNanos) {
        WatchResponse.Builder progress = WatchResponse.newBuilder().setThrough(through);
        ageNanos.ifPresent(progress::setAgeNanos);
        ByteString last = progress.build().toByteString();
        int size = last.size();
        for (ByteString batch : batches) {
            size += batch.size();
        }
        byte[] message = new byte[size];
        int offset = 0;
        for (ByteString batch : batches) {
            batch.copyTo(message, offset);
            offset += batch.size();
        }
        last.copyTo(message, offset);
        return message;
    }

    /** Returns a response with one batch, for fragments. It shares the bytes of the batch. */
    static ByteString large(ByteString batch, long through) {
        return batch.concat(
                WatchResponse.newBuilder().setThrough(through).build().toByteString());
    }

    /** Returns the fragment with a range of a response. */
    static byte[] fragment(ByteString response, int from, int to) {
        return WatchResponse.newBuilder()
                .setFragment(response.substring(from, to))
                .setMore(to < response.size())
                .build()
                .toByteArray();
    }

    static byte[] ended(Refusal refusal) {
        return WatchResponse.newBuilder().setEnded(refusal).build().toByteArray();
    }
}
