// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.compare;

import io.holdfast.bench.driver.Operation;

/**
 * Load of a window.
 *
 * @param rate calls per second of an open loop; 0 for a closed loop
 */
record Load(Operation operation, int callers, long rate) {
    /** Returns whether the median latency is the result. Otherwise the rate is. */
    boolean isLatency() {
        return callers == 1 || rate > 0;
    }

    /** Returns this load with the {@linkplain Operation#base base} of its operation. */
    Load base() {
        return new Load(operation.base(), callers, rate);
    }

    @Override
    public String toString() {
        return operation + " x" + callers + (rate == 0 ? "" : " at " + rate + "/s");
    }
}
