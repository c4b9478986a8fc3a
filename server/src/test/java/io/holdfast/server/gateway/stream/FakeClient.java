// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.stream;

import io.holdfast.protocol.v1.Result;
import io.holdfast.protocol.v1.ServerFrame;
import java.util.List;

/** Transport of a session's stream. */
final class FakeClient extends FakeTransport<ServerFrame> {
    List<Result> results() {
        return frames.stream()
                .flatMap(frame -> frame.getResults().getResultsList().stream())
                .toList();
    }
}
