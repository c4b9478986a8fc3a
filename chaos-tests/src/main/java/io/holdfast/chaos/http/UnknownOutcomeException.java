// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.http;

/** Ends a request that may have taken effect: its session has ended, or no node has answered in time. */
public final class UnknownOutcomeException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    UnknownOutcomeException(String reason) {
        super(reason);
    }
}
