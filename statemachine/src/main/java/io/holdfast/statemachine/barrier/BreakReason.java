// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.barrier;

import io.holdfast.protocol.v1.Owner;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.statemachine.core.Waiter;

/** Refusals of parties that wait for a broken barrier, or arrive later. */
final class BreakReason {
    private BreakReason() {}

    /** Returns the refusal after an event without a culprit, for example "was reset". */
    static Refusal of(String event) {
        return refusal("The barrier " + event + ".").build();
    }

    /** Returns the refusal after a party has broken the barrier. {@code verb} says how, for example "timed out". */
    static Refusal ofParty(Owner culprit, String verb) {
        return refusal("The barrier is broken: session " + culprit.getSession() + " (" + culprit.getClientName()
                        + " on "
                        + culprit.getHost() + ", thread " + culprit.getTag() + ") " + verb
                        + ". Reset the barrier to use it again.")
                .setHolder(culprit)
                .build();
    }

    private static Refusal.Builder refusal(String detail) {
        return Refusal.newBuilder().setCode(RefusalCode.BROKEN).setDetail(detail);
    }

    static String verb(Waiter.End end) {
        return switch (end) {
            case TIMED_OUT -> "timed out";
            case CANCELLED -> "was interrupted";
            case DENIED -> "lost its right while it waited";
            case SESSION_ENDED -> "ended its session while it waited";
        };
    }
}
