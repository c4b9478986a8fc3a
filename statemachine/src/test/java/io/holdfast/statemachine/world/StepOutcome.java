// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.world;

import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Reply;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Receives the outcome that the model of a kind expects for one step of a transaction. */
final class StepOutcome {
    private final Reply reported;

    /** True if the kernel has refused the transaction. */
    final boolean isUndone;

    /** Both are null if the step waits. */
    @Nullable
    Reply reply;

    @Nullable
    RefusalCode refusal;

    /** @param reported the reply of the kernel, or one that has only the revision of the step */
    StepOutcome(Reply reported, boolean isUndone) {
        this.reported = reported;
        this.isUndone = isUndone;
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
        if (reply == null || reply.hasTimedOut() || reply.getRateLimiter().getDelayNanos() > 0) {
            return RefusalCode.WOULD_WAIT;
        }
        return reply.hasReturnable() ? RefusalCode.INVALID_ARGUMENT : null;
    }
}
