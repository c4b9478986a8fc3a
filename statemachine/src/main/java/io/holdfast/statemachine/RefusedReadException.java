// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine;

import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.RefusalCode;

/** Thrown if an {@link OperatorView} refuses a request. The message is for the caller. */
public final class RefusedReadException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final RefusalCode code;

    RefusedReadException(Refusal refusal) {
        this(refusal.getCode(), refusal.getDetail());
    }

    RefusedReadException(RefusalCode code, String detail) {
        super(detail, null, false, false);
        this.code = code;
    }

    /** Returns the code and the message. */
    public Refusal refusal() {
        return Refusal.newBuilder()
                .setCode(code)
                .setDetail(String.valueOf(getMessage()))
                .build();
    }
}
