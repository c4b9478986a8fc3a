// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.warmup;

import io.grpc.ManagedChannel;
import io.grpc.stub.StreamObserver;
import io.holdfast.protocol.v1.ClientFrame;
import io.holdfast.protocol.v1.ServerFrame;
import io.holdfast.protocol.v1.SessionsGrpc;
import java.io.IOException;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Stream over gRPC. It shuts its channel down. */
final class GrpcStream implements ScratchStream, StreamObserver<ServerFrame> {
    private final ManagedChannel channel;
    private final StreamObserver<ClientFrame> out;

    /** Answers to the few frames in flight. An empty frame marks the end. */
    private final BlockingQueue<ServerFrame> in = new LinkedBlockingQueue<>();

    GrpcStream(ManagedChannel channel) {
        this.channel = channel;
        this.out = SessionsGrpc.newStub(channel).connect(this);
    }

    @Override
    public void send(ClientFrame frame) {
        out.onNext(frame);
    }

    @Override
    public ServerFrame receive() throws IOException, InterruptedException {
        ServerFrame frame = in.poll(PATIENCE_MILLIS, TimeUnit.MILLISECONDS);
        if (frame == null || frame.getSerializedSize() == 0) {
            throw new IOException("the stream has ended or timed out");
        }
        return frame;
    }

    @Override
    public void onNext(ServerFrame frame) {
        in.add(frame);
    }

    @Override
    public void onError(Throwable failure) {
        onCompleted();
    }

    @Override
    public void onCompleted() {
        in.add(ServerFrame.getDefaultInstance());
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
