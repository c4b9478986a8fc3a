// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.stream;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;

/** Registry that reads the metrics of a limit. */
public final class LimitMeters extends SimpleMeterRegistry {
    public double used(String limit) {
        return get("holdfast.limit.used").tag("limit", limit).gauge().value();
    }

    public double refused(String limit) {
        return get("holdfast.limit.refused").tag("limit", limit).counter().count();
    }
}
