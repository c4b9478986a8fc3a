// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.node;

import com.google.protobuf.InvalidProtocolBufferException;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Error;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Exception;
import io.holdfast.server.gateway.stream.FatalErrors;
import java.util.logging.Logger;

/**
 * Drops stack traces of gRPC with which callers could flood the log, also that of a program that embeds a node. The
 * constants keep the filters: java.util.logging discards loggers without references.
 */
final class GrpcLogFilters {
    /** Reports each malformed message. */
    private static final Logger CALL_FAILURES =
            Logger.getLogger("io.grpc.internal.SerializeReentrantCallsDirectExecutor");

    /** Reports each stream that ends before its client has read everything. */
    private static final Logger STREAM_ERRORS =
            Logger.getLogger("io.grpc.netty.shaded.io.grpc.netty.NettyServerHandler");

    private GrpcLogFilters() {}

    static void install() {
        CALL_FAILURES.setFilter(event -> {
            FatalErrors.report(event.getThrown());
            return !(event.getThrown() instanceof StatusRuntimeException failure
                    && failure.getCause() instanceof InvalidProtocolBufferException);
        });
        STREAM_ERRORS.setFilter(event ->
                !(event.getThrown() instanceof Http2Exception failure && failure.error() == Http2Error.STREAM_CLOSED));
    }
}
