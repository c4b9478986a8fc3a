// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.core;

import io.holdfast.protocol.v1.Acknowledged;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.protocol.v1.TimedOut;

/** Outcome of a command, as its machine returns it. The protocol's {@code Outcome} is made from it. */
public sealed interface CommandOutcome {
    /** The command took effect. The state machine adds the revision to the reply. */
    record Done(Reply.Builder reply) implements CommandOutcome {}

    /** The command waits; a later entry completes it. */
    record Parked() implements CommandOutcome {}

    /** The command was refused and changed nothing. */
    record Refused(Refusal refusal) implements CommandOutcome {}

    /** Returns the outcome of a command that took effect and has no other reply. */
    static CommandOutcome acknowledged() {
        return new Done(Reply.newBuilder().setAcknowledged(Acknowledged.getDefaultInstance()));
    }

    /** Returns the outcome of a command that replies whether it did something. */
    static CommandOutcome decided(boolean done) {
        return new Done(Reply.newBuilder().setDecided(done));
    }

    /** Returns the outcome of a command whose timeout has passed. */
    static CommandOutcome timedOut() {
        return new Done(Reply.newBuilder().setTimedOut(TimedOut.getDefaultInstance()));
    }

    /** Returns the outcome of a command that waits. */
    static CommandOutcome parked() {
        return new Parked();
    }

    /** Returns a refusal; {@code detail} says what is wrong, names the value and what to do. */
    static CommandOutcome refused(RefusalCode code, String detail) {
        return new Refused(Refusal.newBuilder().setCode(code).setDetail(detail).build());
    }

    /** Returns the refusal of a command whose content is not valid. */
    static CommandOutcome malformed(String problem) {
        return refused(RefusalCode.INVALID_ARGUMENT, "The command is malformed: " + problem + ".");
    }

    /** Returns the refusal of a command with an operation that a later version has added. */
    static CommandOutcome unsupported() {
        return refused(RefusalCode.UNSUPPORTED, "This version of the server does not support the operation.");
    }

    /** Returns the refusal of a command that reached the limit of that name. */
    static CommandOutcome exhausted(String limit, String detail) {
        return limited(RefusalCode.RESOURCE_EXHAUSTED, limit, detail);
    }

    /** Returns the refusal of a command that is larger than the limit of that name allows. */
    static CommandOutcome tooLarge(String limit, String detail) {
        return limited(RefusalCode.TOO_LARGE, limit, detail);
    }

    private static CommandOutcome limited(RefusalCode code, String limit, String detail) {
        return new Refused(Refusal.newBuilder()
                .setCode(code)
                .setBound(limit)
                .setDetail(detail)
                .build());
    }
}
