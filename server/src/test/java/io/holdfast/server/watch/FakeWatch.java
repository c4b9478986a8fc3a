// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.watch;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.RequestProgress;
import io.holdfast.protocol.v1.WatchEvent;
import io.holdfast.protocol.v1.WatchRequest;
import io.holdfast.protocol.v1.WatchResponse;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/** Call of a watch with its client. The call is ready when the test has read all messages. */
final class FakeWatch extends ServerCall<WatchRequest, byte[]> {
    final Queue<byte[]> unread = new ArrayDeque<>();
    final List<List<WatchEvent>> batches = new ArrayList<>();
    final List<WatchResponse> responses = new ArrayList<>();
    ServerCall.Listener<WatchRequest> listener;
    long through;
    long checked;
    Refusal ended;
    Status status;
    boolean failsToSend;
    private ByteString fragments = ByteString.EMPTY;

    /** Reads the messages that gRPC holds, and returns whether there was one. */
    boolean read() {
        boolean hasMessage = !unread.isEmpty();
        try {
            while (!unread.isEmpty()) {
                receive(WatchResponse.parseFrom(unread.remove()));
            }
        } catch (InvalidProtocolBufferException e) {
            throw new AssertionError("a response is damaged", e);
        }
        if (hasMessage) {
            listener.onReady();
        }
        return hasMessage;
    }

    private void receive(WatchResponse response) throws InvalidProtocolBufferException {
        if (response.hasEnded()) {
            ended = response.getEnded();
        } else if (!response.getFragment().isEmpty()) {
            fragments = fragments.concat(response.getFragment());
            if (!response.getMore()) {
                WatchResponse joined = WatchResponse.parseFrom(fragments);
                fragments = ByteString.EMPTY;
                receive(joined);
            }
        } else {
            assertThat(fragments.size())
                    .as("bytes of fragments before a response")
                    .isZero();
            assertThat(response.getThrough()).as("through").isGreaterThanOrEqualTo(through);
            through = response.getThrough();
            responses.add(response);
            response.getBatchesList().forEach(batch -> batches.add(batch.getEventsList()));
        }
    }

    List<WatchEvent> events() {
        return batches.stream().flatMap(List::stream).toList();
    }

    void requestProgress(long revision) {
        listener.onMessage(WatchRequest.newBuilder()
                .setProgress(RequestProgress.newBuilder().setRevision(revision))
                .build());
    }

    @Override
    public void sendMessage(byte[] message) {
        if (failsToSend) {
            throw new OutOfMemoryError("Cannot reserve direct buffer memory");
        }
        unread.add(message);
    }

    @Override
    public boolean isReady() {
        return unread.isEmpty();
    }

    @Override
    public void close(Status end, Metadata trailers) {
        status = end;
    }

    @Override
    public void request(int count) {}

    @Override
    public void sendHeaders(Metadata headers) {}

    @Override
    public boolean isCancelled() {
        return false;
    }

    @Override
    public MethodDescriptor<WatchRequest, byte[]> getMethodDescriptor() {
        throw new UnsupportedOperationException();
    }
}
