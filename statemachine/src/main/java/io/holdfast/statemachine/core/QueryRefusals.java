// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.core;

import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.RefusalCode;

/** Refusals of queries. */
public final class QueryRefusals {
    private QueryRefusals() {}

    /** Returns a refusal; {@code detail} says what is wrong, names the value and what to do. */
    public static Answer.Builder refused(RefusalCode code, String detail) {
        return Answer.newBuilder().setRefused(Refusal.newBuilder().setCode(code).setDetail(detail));
    }

    /** Returns the refusal of a query whose content is not valid. */
    public static Answer.Builder malformed(String problem) {
        return refused(RefusalCode.INVALID_ARGUMENT, "The query is malformed: " + problem + ".");
    }

    /** Returns the refusal of a query that a later version has added. */
    public static Answer.Builder unsupported() {
        return refused(RefusalCode.UNSUPPORTED, "This version of the server does not support the query.");
    }

    /** Returns the refusal of a query that names a cursor which is not open. */
    public static Answer.Builder cursorLost() {
        return refused(
                RefusalCode.CURSOR_LOST,
                "The cursor is not open any more: its connection or its leader is gone, or it was not used for too long."
                        + " Open another cursor, and read again from the beginning.");
    }
}
