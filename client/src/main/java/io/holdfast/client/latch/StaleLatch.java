// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.latch;

import io.holdfast.client.object.StaleAnswer;

/** Stale reads of a latch, which any node answers from its own state. */
public interface StaleLatch {
    /** Returns the count, like {@link SharedLatch#getCountStale}. */
    StaleAnswer<Long> getCount();
}
