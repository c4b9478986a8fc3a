// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.contents;

import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.RefusalCode;

/** Thrown if the request of an operator is refused. The message is for the caller. */
public final class RefusedReadException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    private final RefusalCode code;

    public RefusedReadException(Refusal refusal) {
        this(refusal.getCode(), refusal.getDetail());
    }

    RefusedReadException(RefusalCode code, String detail) {
        super(detail);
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
