// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import io.holdfast.chaos.history.RunKeys;
import io.holdfast.protocol.v1.EventBatch;
import io.holdfast.protocol.v1.Feed;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.RequestProgress;
import io.holdfast.protocol.v1.StartWatch;
import io.holdfast.protocol.v1.WatchEvent;
import io.holdfast.protocol.v1.WatchRequest;
import io.holdfast.protocol.v1.WatchResponse;
import io.holdfast.protocol.v1.WatchesGrpc;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Watch without the Java client, which stays with one node until it is moved. Its batches need no fragments. */
final class PinnedWatch {
    /** Start that is before every feed. */
    static final long TOO_OLD = 0;

    private final PairedDict dict;
    private final String name;
    private final PairedDict.WatchId id;
    private @Nullable Call current;
    private long position;

    PinnedWatch(PairedDict dict, String name, PairedDict.WatchId id) {
        this.dict = dict;
        this.name = name;
        this.id = id;
        this.position = id.after();
    }

    PairedDict dict() {
        return dict;
    }

    /** Continues at a node. A slow watch receives only one response for each {@link #readOne}. */
    synchronized void moveTo(Channel node, boolean isSlow) {
        close();
        Call call = new Call(node.newCall(WatchesGrpc.getWatchMethod(), CallOptions.DEFAULT), isSlow);
        current = call;
        call.grpc.start(call, new Metadata());
        call.grpc.request(1);
        call.grpc.sendMessage(WatchRequest.newBuilder()
                .setStart(StartWatch.newBuilder()
                        .setFeed(Feed.newBuilder().setName(name))
                        .setKeyPrefix(id.isEven() ? PairedDict.EVEN : "")
                        .setAfter(position))
                .build());
    }

    synchronized boolean isOpen() {
        return current != null;
    }

    synchronized void readOne() {
        if (current != null && current.isSlow) {
            current.grpc.request(1);
        }
    }

    synchronized void requestProgress(long revision) {
        if (current != null) {
            current.grpc.sendMessage(WatchRequest.newBuilder()
                    .setProgress(RequestProgress.newBuilder().setRevision(revision))
                    .build());
        }
    }

    synchronized void close() {
        if (current != null) {
            current.grpc.cancel("the watch moves", null);
        }
        current = null;
    }

    private void receive(WatchResponse response) {
        if (id.after() == TOO_OLD) {
            if (response.hasEnded() || response.getThrough() > TOO_OLD) {
                dict.note("too-old", response.getEnded().getCode() == RefusalCode.COMPACTED ? 1L : 0L);
                close();
            }
        } else if (response.hasEnded()) {
            dict.recorded()
                    .recorder()
                    .note(RunKeys.ERROR, "watch", response.getEnded().getDetail());
        } else {
            note(response.getBatchesList(), response.getThrough());
            position = response.getThrough();
        }
    }

    private void note(List<EventBatch> batches, long through) {
        if (batches.isEmpty()) {
            dict.delivered(id, through, List.of());
        }
        for (int i = 0; i < batches.size(); i++) {
            List<Long> events = new ArrayList<>();
            long last = 0;
            for (WatchEvent event : batches.get(i).getEventsList()) {
                last = event.getRevision();
                events.addAll(List.of(last, event.getPut().getValue().getInteger()));
            }
            dict.delivered(id, i == batches.size() - 1 ? through : last, events);
        }
    }

    private final class Call extends ClientCall.Listener<WatchResponse> {
        final ClientCall<WatchRequest, WatchResponse> grpc;
        final boolean isSlow;

        Call(ClientCall<WatchRequest, WatchResponse> grpc, boolean isSlow) {
            this.grpc = grpc;
            this.isSlow = isSlow;
        }

        @Override
        public void onMessage(WatchResponse response) {
            synchronized (PinnedWatch.this) {
                if (equals(current)) {
                    if (!isSlow) {
                        grpc.request(1);
                    }
                    receive(response);
                }
            }
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            synchronized (PinnedWatch.this) {
                if (equals(current)) {
                    current = null;
                }
            }
        }
    }
}
