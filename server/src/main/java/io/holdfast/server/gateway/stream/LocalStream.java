// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.stream;

import io.grpc.stub.ServerCallStreamObserver;
import io.holdfast.protocol.v1.ServerFrame;

/** Receiver of the frames of a stream within the process. It takes each frame at once. */
abstract class LocalStream extends ServerCallStreamObserver<ServerFrame> {

    @Override
    public boolean isReady() {
        return true;
    }

    @Override
    public boolean isCancelled() {
        return false;
    }

    @Override
    public void setOnCancelHandler(Runnable handler) {}

    @Override
    public void setOnReadyHandler(Runnable handler) {}

    @Override
    public void disableAutoRequest() {}

    @Override
    public void disableAutoInboundFlowControl() {}

    @Override
    public void request(int count) {}

    @Override
    public void setCompression(String compression) {}

    @Override
    public void setMessageCompression(boolean enable) {}
}
