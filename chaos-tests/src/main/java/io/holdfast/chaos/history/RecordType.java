// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.history;

/** Type of a record, and the state of an operation after its last record. */
public enum RecordType {
    /** The call is about to begin. An operation in this state has not ended yet. */
    INVOKE,
    /** The call took effect. */
    OK,
    /** The call had no effect, and will have none. */
    FAIL,
    /** The outcome is unknown: the call may have taken effect, or may take effect at any later time. */
    INFO,
    /** Observation at one instant, without an invocation. */
    NOTE
}
