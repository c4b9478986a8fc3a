// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client;

import io.grpc.stub.StreamObserver;
import io.holdfast.protocol.v1.StartWatch;
import io.holdfast.protocol.v1.WatchRequest;
import io.holdfast.protocol.v1.WatchResponse;
import io.holdfast.protocol.v1.WatchesGrpc;
import java.util.Queue;

/** The watches of a node of {@link FakeCluster}. A call gets only the responses that its test sends. */
final class FakeWatches extends WatchesGrpc.WatchesImplBase {
    private final int node;
    private final Queue<Call> calls;

    record Call(int node, StartWatch start, StreamObserver<WatchResponse> out) {}

    FakeWatches(int node, Queue<Call> calls) {
        this.node = node;
        this.calls = calls;
    }

    @Override
    public StreamObserver<WatchRequest> watch(StreamObserver<WatchResponse> out) {
        return new StreamObserver<>() {
            @Override
            public void onNext(WatchRequest request) {
                if (request.hasStart()) {
                    calls.add(new Call(node, request.getStart(), out));
                }
            }

            @Override
            public void onError(Throwable error) {}

            @Override
            public void onCompleted() {}
        };
    }
}
