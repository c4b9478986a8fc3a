// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine;

import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.QueueCommand;
import io.holdfast.protocol.v1.QueueRedriven;
import io.holdfast.protocol.v1.QueueReply;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.protocol.v1.Right;

/** The commands that move all dead letters of a queue back to it. Not thread-safe. */
public final class Redrive {
    private final long queue;
    private final QueueRedriven.Builder total = QueueRedriven.newBuilder();

    /** Begins with a queue that the caller may write. It throws as the {@link OperatorView} does. */
    public Redrive(OperatorView state, long queue) {
        state.require(Right.RIGHT_WRITE, queue);
        state.requireKind(queue, Kind.KIND_QUEUE);
        this.queue = queue;
        total.getNextBuilder()
                .setDeadLetter(
                        state.inspect(queue, "").getParameters().getQueue().getDeadLetter())
                .setMax(Long.MAX_VALUE);
    }

    public boolean isFinished() {
        return !total.hasNext();
    }

    /** Returns the next command of a redrive that is not finished. */
    public Command next() {
        return Command.newBuilder()
                .setQueue(QueueCommand.newBuilder().setObject(queue).setRedrive(total.getNext()))
                .build();
    }

    /** Notes the reply to that command, and returns one for all commands so far. */
    public Reply add(Reply reply) {
        QueueRedriven last = reply.getQueue().getRedriven();
        long moved = total.getMoved() + last.getMoved();
        total.clear().mergeFrom(last).setMoved(moved);
        return reply.toBuilder()
                .setQueue(QueueReply.newBuilder().setRedriven(total))
                .build();
    }
}
