// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.watch;

import io.grpc.Drainable;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCallHandler;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
import io.holdfast.protocol.v1.WatchRequest;
import io.holdfast.protocol.v1.WatchesGrpc;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;

/** Binds the method {@code Watches.Watch} with responses that are serialized already. */
final class WatchMethod implements MethodDescriptor.Marshaller<byte[]> {
    private WatchMethod() {}

    static ServerServiceDefinition bind(ServerCallHandler<WatchRequest, byte[]> handler) {
        MethodDescriptor<WatchRequest, byte[]> method = WatchesGrpc.getWatchMethod().toBuilder(
                        WatchesGrpc.getWatchMethod().getRequestMarshaller(), new WatchMethod())
                .build();
        ServiceDescriptor service = ServiceDescriptor.newBuilder(WatchesGrpc.SERVICE_NAME)
                .setSchemaDescriptor(WatchesGrpc.getServiceDescriptor().getSchemaDescriptor())
                .addMethod(method)
                .build();
        return ServerServiceDefinition.builder(service)
                .addMethod(method, handler)
                .build();
    }

    @Override
    public InputStream stream(byte[] message) {
        return new Message(message);
    }

    @Override
    public byte[] parse(InputStream stream) {
        try {
            return stream.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Stream that gRPC copies without a buffer in between. */
    private static final class Message extends ByteArrayInputStream implements Drainable {
        Message(byte[] bytes) {
            super(bytes);
        }

        @Override
        public int drainTo(OutputStream target) throws IOException {
            int length = count - pos;
            target.write(buf, pos, length);
            pos = count;
            return length;
        }
    }
}
