// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.api;

import com.google.protobuf.ByteString;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpRequest;
import io.holdfast.server.access.Credentials;
import io.holdfast.server.access.Login;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Request of an authenticated caller.
 *
 * @param path the path below {@code /v1/}
 */
record ApiRequest(
        String path, HttpRequest head, ByteString body, Credentials credentials, Login login, Channel connection) {
    static final String SESSION = "Holdfast-Session";
    static final String KEY = "Idempotency-Key";

    /** Returns a header; null if it is absent. An empty one counts, because it is often an unset variable. */
    @Nullable
    String header(String name) {
        List<String> all = head.headers().getAll(name);
        if (all.size() > 1) {
            throw ApiError.invalid(name, "the header occurs more than once");
        }
        return all.isEmpty() ? null : all.get(0);
    }
}
