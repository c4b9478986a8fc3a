// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.queue;

import io.holdfast.protocol.Limits;
import io.holdfast.protocol.SessionId;
import io.holdfast.protocol.v1.QueueCommand;
import io.holdfast.protocol.v1.QueueFound;
import io.holdfast.protocol.v1.QueueGet;
import io.holdfast.protocol.v1.QueueInspection.State;
import io.holdfast.protocol.v1.QueueJoin;
import io.holdfast.protocol.v1.QueueNack;
import io.holdfast.protocol.v1.QueuePut;
import io.holdfast.protocol.v1.QueueRemove;
import io.holdfast.protocol.v1.QueueRemoved;
import io.holdfast.protocol.v1.QueueReply;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.core.CommandOutcome;
import io.holdfast.statemachine.core.Timeout;
import io.holdfast.statemachine.rows.QueueWaiter;
import io.holdfast.statemachine.values.ValueRules;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Applies the commands of a queue. A put command gives its items to the consumers that have waited longest. The caller
 * settles the queue unless the command is refused.
 */
final class QueueCommands {
    private QueueCommands() {}

    static CommandOutcome apply(QueueEditor queue, QueueCommand command) {
        return switch (command.getOperationCase()) {
            case PUT -> put(queue, command.getPut());
            case GET -> get(queue, command.getGet());
            case ACK -> acknowledge(queue, command.getAck().getIdsList());
            case NACK -> giveBack(queue, command.getNack());
            case TASK_DONE -> taskDone(queue, command.getTaskDone().getCount());
            case JOIN -> join(queue, command.getJoin());
            case REMOVE -> remove(queue, command.getRemove());
            case REMOVE_ITEM ->
                CommandOutcome.decided(queue.discard(command.getRemoveItem().getId()));
            case CANCEL_DELAYED ->
                CommandOutcome.decided(
                        queue.delays().cancel(command.getCancelDelayed().getTicket()));
            case REDRIVE -> DeadLetters.redrive(queue, command.getRedrive());
            case CLEAR -> clear(queue);
            case SHUTDOWN -> shutDown(queue, command.getShutdown().getImmediate());
            case OPERATION_NOT_SET -> CommandOutcome.unsupported();
        };
    }

    private static CommandOutcome put(QueueEditor queue, QueuePut put) {
        CommandOutcome refusal = refusal(queue, put);
        if (refusal != null) {
            return refusal;
        }
        if (QueueReturns.areIn(put)) {
            return new QueueReturns(queue).restore(put);
        }
        int count = put.getValuesCount();
        if (put.getBeyondMaxsize() || (queue.row.getPutters().getLength() == 0 && queue.hasRoomFor(count))) {
            for (Value value : put.getValuesList()) {
                queue.retain(value);
            }
            return queue.add(put);
        }
        Timeout timeout = new Timeout(put.hasTimeoutNanos(), put.getTimeoutNanos());
        return queue.waits().park(QueueWaiter.newBuilder().setPut(put).build(), put.getOwnerTag(), timeout);
    }

    private static @Nullable CommandOutcome refusal(QueueEditor queue, QueuePut put) {
        if (put.getValuesCount() == 0) {
            return CommandOutcome.malformed("it puts no value");
        }
        if (put.getValuesCount() > Limits.BULK_VALUES) {
            return CommandOutcome.tooLarge(
                    "bulk-values",
                    "The command has " + put.getValuesCount() + " values. It can have at most " + Limits.BULK_VALUES
                            + ".");
        }
        for (Value value : put.getValuesList()) {
            String problem = ValueRules.problem(value);
            CommandOutcome refusal = problem != null
                    ? CommandOutcome.malformed(problem)
                    : queue.context.references().refusal(value);
            if (refusal != null) {
                return refusal;
            }
        }
        if (QueueReturns.areIn(put)) {
            return new QueueReturns(queue).refusal(put);
        }
        if (queue.row.getState() != State.OPEN) {
            return QueueWaiters.shutDown();
        }
        if (queue.row.getMaxsize() != 0 && put.getValuesCount() > queue.row.getMaxsize() && !put.getBeyondMaxsize()) {
            return CommandOutcome.refused(
                    RefusalCode.INVALID_ARGUMENT,
                    "The command puts " + put.getValuesCount() + " values, but the queue can hold at most "
                            + queue.row.getMaxsize() + ".");
        }
        return null;
    }

    private static CommandOutcome get(QueueEditor queue, QueueGet get) {
        if (get.getMax() < 1 || get.getMax() > Limits.BULK_VALUES) {
            return CommandOutcome.malformed("it takes " + Integer.toUnsignedString(get.getMax())
                    + " items, and can take 1 to " + Limits.BULK_VALUES);
        }
        SessionId session = queue.context.session();
        long most = get.getDeliver() ? queue.deliveries().remainingFor(session) : get.getMax();
        if (most == 0) {
            return queue.deliveries().exhausted();
        }
        if (queue.row.getSize() > 0 && queue.row.getGetters().getLength() == 0) {
            CommandOutcome tooMany = get.getDeliver() ? queue.context.sessions().holdingRefusal(queue.object) : null;
            if (tooMany != null) {
                return tooMany;
            }
            return queue.take(session, (int) Math.min(most, get.getMax()), get.getDeliver());
        }
        if (queue.waits().isDrained()) {
            return QueueWaiters.shutDown();
        }
        Timeout timeout = new Timeout(get.hasTimeoutNanos(), get.getTimeoutNanos());
        return queue.waits().park(QueueWaiter.newBuilder().setGet(get).build(), get.getOwnerTag(), timeout);
    }

    private static CommandOutcome acknowledge(QueueEditor queue, List<Long> ids) {
        CommandOutcome refusal = queue.deliveries().refusal(queue.context.session(), ids);
        if (refusal != null) {
            return refusal;
        }
        queue.deliveries().acknowledge(queue.context.session(), ids);
        return CommandOutcome.acknowledged();
    }

    private static CommandOutcome giveBack(QueueEditor queue, QueueNack nack) {
        CommandOutcome refusal = queue.deliveries().refusal(queue.context.session(), nack.getIdsList());
        if (refusal != null) {
            return refusal;
        }
        queue.deliveries().giveBack(queue.context.session(), nack.getIdsList(), nack.getDelayNanos());
        return CommandOutcome.acknowledged();
    }

    private static CommandOutcome taskDone(QueueEditor queue, long count) {
        if (count < 1) {
            return CommandOutcome.malformed(
                    "it finishes " + Long.toUnsignedString(count) + " items, and must finish at least one");
        }
        if (count > queue.row.getUnfinished()) {
            return CommandOutcome.refused(
                    RefusalCode.OVER_RELEASE,
                    "The command finishes " + count + " items, but only " + queue.row.getUnfinished()
                            + " are unfinished. No item was counted.");
        }
        queue.finish(count);
        return CommandOutcome.acknowledged();
    }

    private static CommandOutcome join(QueueEditor queue, QueueJoin join) {
        if (queue.row.getUnfinished() == 0) {
            return CommandOutcome.acknowledged();
        }
        Timeout timeout = new Timeout(join.hasTimeoutNanos(), join.getTimeoutNanos());
        return queue.waits().park(QueueWaiter.newBuilder().setJoin(join).build(), join.getOwnerTag(), timeout);
    }

    private static CommandOutcome remove(QueueEditor queue, QueueRemove remove) {
        String problem = problem(remove.getValue(), remove.getAfter());
        if (problem != null) {
            return CommandOutcome.malformed(problem);
        }
        QueueFound found = QueueReader.find(
                queue.context.rows(), queue.row.build(), remove.getValue(), remove.getAfter(), Limits.PAGE_ROWS);
        QueueRemoved removed = QueueRemoved.newBuilder()
                .setDone(found.getId() != 0 && queue.discard(found.getId()))
                .setNext(found.getNext())
                .build();
        return new CommandOutcome.Done(
                Reply.newBuilder().setQueue(QueueReply.newBuilder().setRemoved(removed)));
    }

    /** Returns why a search is not valid; null if it is. */
    static @Nullable String problem(Value value, long after) {
        return after < 0 ? "'after' is not the 'next' of a previous answer" : ValueRules.problem(value);
    }

    private static CommandOutcome clear(QueueEditor queue) {
        queue.clear();
        return CommandOutcome.acknowledged();
    }

    private static CommandOutcome shutDown(QueueEditor queue, boolean immediate) {
        if (immediate) {
            queue.clear();
            queue.row.setState(State.CLOSED);
        } else if (queue.row.getState() == State.OPEN) {
            queue.row.setState(State.DRAINING);
        }
        return CommandOutcome.acknowledged(); // the waiters are refused when the caller settles the queue
    }
}
