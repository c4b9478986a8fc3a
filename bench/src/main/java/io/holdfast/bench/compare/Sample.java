// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.compare;

import io.holdfast.bench.driver.Window;

/** Measured window, with the resources that it has used. */
record Sample(Window window, Usage usage) {
    /** Returns the processor time of the nodes and the client. */
    double processorMicros() {
        return Usage.TICK_MICROS
                * usage.own().stream().mapToLong(Long::longValue).sum();
    }

    double perCall(double total) {
        return total / window.latencies().getTotalCount();
    }
}
