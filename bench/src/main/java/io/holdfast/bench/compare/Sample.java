// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.compare;

import io.holdfast.bench.driver.Window;

/** Measured window, with the resources that it has used. */
record Sample(Window window, Usage usage) {
    double perCall(double total) {
        return total / window.latencies().getTotalCount();
    }
}
