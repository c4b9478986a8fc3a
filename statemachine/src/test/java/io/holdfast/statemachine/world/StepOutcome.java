// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.world;

import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Reply;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Receives the outcome that the model of a kind expects for one step of a transaction. */
final class StepOutcome {
    private final Reply reported;

    /** Both are null if the step waits. */
    @Nullable
    Reply reply;

    @Nullable
    RefusalCode refusal;

    /** @param reported the reply of the kernel, or one that has only the revision of the step */
    StepOutcome(Reply reported) {
        this.reported = reported;
    }

    long revision() {
        return reported.getRevision();
    }

    /** Notes the expected reply, and returns its revision. */
    long done(Function<Reply, Reply.Builder> right) {
        reply = right.apply(reported).setRevision(reported.getRevision()).build();
        return reported.getRevision();
    }

    /** Returns why the transaction is refused at this step; null if the step takes effect. */
    @Nullable
    RefusalCode refusalOfTransaction() {
        if (refusal != null) {
            return refusal;
        }
        if (reply == null || reply.hasTimedOut()) {
            return RefusalCode.WOULD_WAIT;
        }
        return reply.hasReturnable() ? RefusalCode.INVALID_ARGUMENT : null;
    }
}
