// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.watch;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.RequestProgress;
import io.holdfast.protocol.v1.StartWatch;
import io.holdfast.protocol.v1.WatchRequest;
import io.holdfast.protocol.v1.WatchResponse;
import io.holdfast.protocol.v1.WatchesGrpc;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * One gRPC call of a watch. It joins fragments and fills the buffer, on the thread of the transport. Only the control
 * thread of {@link Watches} sends.
 */
final class WatchCall extends ClientCall.Listener<WatchResponse> implements WatchBuffer.Source {
    /** Maximum size of a joined response; far above the largest batch. */
    private static final int MOST_JOINED_BYTES = 256 << 20;

    final WatchLinks.Link link;

    /** Ticks since the last message. */
    final AtomicInteger quietTicks = new AtomicInteger();

    private final WatchBuffer buffer;
    private final Events events;
    private final ClientCall<WatchRequest, WatchResponse> call;
    private ByteString fragments = ByteString.EMPTY;
    private volatile boolean hasAnswered;

    /** Receives the end of a call, on any thread. Its methods must not block. */
    interface Events {
        /** Handles the end of the watch that a node has reported. */
        void refused(WatchCall call, Refusal refusal);

        /** Handles the end of the call. */
        void broken(WatchCall call, Status status);
    }

    WatchCall(WatchLinks.Link link, WatchBuffer buffer, Events events) {
        this.link = link;
        this.buffer = buffer;
        this.events = events;
        this.call = link.channel.newCall(WatchesGrpc.getWatchMethod(), CallOptions.DEFAULT);
    }

    /** Takes the buffer over from the previous call, and starts after its position, which the method returns. */
    long start(StartWatch.Builder start) {
        long after = buffer.attach(this);
        call.start(this, new Metadata());
        call.sendMessage(
                WatchRequest.newBuilder().setStart(start.setAfter(after)).build());
        buffer.requestMessage(this);
        return after;
    }

    void requestProgress(long revision) {
        call.sendMessage(WatchRequest.newBuilder()
                .setProgress(RequestProgress.newBuilder().setRevision(revision))
                .build());
    }

    /** Returns whether the node has sent a message other than a refusal. */
    boolean hasAnswered() {
        return hasAnswered;
    }

    void cancel() {
        call.cancel("The client has left the watch", null);
    }

    @Override
    public void requestMessage() {
        call.request(1);
    }

    @Override
    public void onMessage(WatchResponse message) {
        if (!message.hasEnded()) {
            hasAnswered = true;
        }
        quietTicks.set(0);
        link.quietTicks.set(0);
        if (message.hasEnded() || message.getFragment().isEmpty()) {
            handle(message);
            return;
        }
        fragments = fragments.concat(message.getFragment());
        if (fragments.size() > MOST_JOINED_BYTES) {
            fault("A response of the node has more than " + MOST_JOINED_BYTES + " bytes.");
        } else if (message.getMore()) {
            buffer.requestMessage(this);
        } else {
            join();
        }
    }

    private void join() {
        ByteString joined = fragments;
        fragments = ByteString.EMPTY;
        try {
            handle(WatchResponse.parseFrom(joined));
        } catch (InvalidProtocolBufferException e) {
            fault("The fragments of the node are not a response: " + e.getMessage());
        }
    }

    private void handle(WatchResponse response) {
        if (response.hasEnded()) {
            events.refused(this, response.getEnded());
            return;
        }
        OptionalLong currentAt = response.hasAgeNanos()
                ? OptionalLong.of(System.nanoTime() - response.getAgeNanos())
                : OptionalLong.empty();
        buffer.add(this, response, currentAt);
        buffer.requestMessage(this);
    }

    private void fault(String detail) {
        events.refused(
                this,
                Refusal.newBuilder()
                        .setCode(RefusalCode.INTERNAL)
                        .setDetail(detail)
                        .build());
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
        events.broken(this, status);
    }
}
