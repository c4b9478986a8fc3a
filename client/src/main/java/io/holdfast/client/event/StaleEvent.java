// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.event;

import io.holdfast.client.object.StaleAnswer;

/** Stale reads of an event, which any node answers from its own state. */
public interface StaleEvent {
    /** Returns whether the flag is set, like {@link SharedEvent#isSetStale}. */
    StaleAnswer<Boolean> isSet();
}
