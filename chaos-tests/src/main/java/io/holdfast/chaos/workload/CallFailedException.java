// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

/** Ends a step after a call has thrown. The history already has the outcome of that call. */
final class CallFailedException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    CallFailedException(Throwable cause) {
        super(cause);
    }
}
