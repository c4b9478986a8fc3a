// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.console;

import io.holdfast.protocol.v1.Refusal;

/** Thrown if the API does not answer a request. The message is for the caller. */
final class ApiException extends RuntimeException {
    /** Status of an action that may have taken effect or not. */
    static final int OUTCOME_UNKNOWN = 504;

    private static final long serialVersionUID = 1L;

    /** Status of the response. */
    final int status;

    ApiException(int status, String message) {
        super(message, null, false, false);
        this.status = status;
    }

    /** Returns the exception for a request whose keys, values or positions the caller has chosen. */
    static ApiException ofInput(Refusal refusal) {
        return switch (refusal.getCode()) {
            case INVALID_ARGUMENT, WRONG_TYPE, OUT_OF_RANGE, TOO_LARGE, OBJECT_MISMATCH ->
                new ApiException(400, refusal.getDetail());
            default -> of(refusal);
        };
    }

    static ApiException of(Refusal refusal) {
        int status = switch (refusal.getCode()) {
            case PERMISSION_DENIED -> 403;
            case NO_SUCH_OBJECT, OBJECT_DELETED -> 404;
            default -> 409;
        };
        return new ApiException(status, refusal.getDetail());
    }
}
