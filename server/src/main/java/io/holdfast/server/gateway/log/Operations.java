// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.log;

import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.Reply;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Finds the operation of a command or of a query, and the object that it uses. The gateway needs them for each request,
 * so it does not use reflection.
 *
 * <p>This is the only class of the server that names the kinds of objects. The compiler asks for each new kind here.
 */
public final class Operations {
    private Operations() {}

    /** Function of an operation. */
    @FunctionalInterface
    public interface OperationFunction {
        /**
         * Returns the result for an operation.
         *
         * @param kind number of the field of the command or of the query
         * @param operation number of the field in the message of the kind; 0 if the kind has no such message
         * @param object id of the object; 0 if the request does not use one object
         */
        int apply(int kind, int operation, long object);
    }

    /**
     * Applies the function to the operation of a command.
     *
     * @param withoutValues result for commands whose results contain no values, so that they are small
     */
    public static int apply(Command command, int withoutValues, OperationFunction function) {
        int kind = command.getOperationCase().getNumber();
        return switch (command.getOperationCase()) {
            case VALUE -> {
                var value = command.getValue();
                yield function.apply(kind, value.getOperationCase().getNumber(), value.getObject());
            }
            case DICT -> {
                var dict = command.getDict();
                yield function.apply(kind, dict.getOperationCase().getNumber(), dict.getObject());
            }
            case QUEUE -> {
                var queue = command.getQueue();
                yield function.apply(kind, queue.getOperationCase().getNumber(), queue.getObject());
            }
            case LIST -> {
                var list = command.getList();
                yield function.apply(kind, list.getOperationCase().getNumber(), list.getObject());
            }
            case ARRAY -> {
                var array = command.getArray();
                yield function.apply(kind, array.getOperationCase().getNumber(), array.getObject());
            }
            case OPEN, CREATE, DELETE, DROP, CANCEL, REFUSED, OPERATION_NOT_SET -> withoutValues;
            case LOCK, EVENT, LATCH, SEMAPHORE, CONDITION, BARRIER, NAMESPACE -> withoutValues;
        };
    }

    /**
     * Applies the function to the operation of a query.
     *
     * @param withoutValues result for queries whose answers contain no values, so that they are small
     */
    public static int apply(Query query, int withoutValues, OperationFunction function) {
        int kind = query.getQuestionCase().getNumber();
        return switch (query.getQuestionCase()) {
            case VALUE -> {
                var value = query.getValue();
                yield function.apply(kind, value.getQuestionCase().getNumber(), value.getObject());
            }
            case DICT -> {
                var dict = query.getDict();
                yield function.apply(kind, dict.getQuestionCase().getNumber(), dict.getObject());
            }
            case QUEUE -> {
                var queue = query.getQueue();
                yield function.apply(kind, queue.getQuestionCase().getNumber(), queue.getObject());
            }
            case LIST -> {
                var list = query.getList();
                yield function.apply(kind, list.getQuestionCase().getNumber(), list.getObject());
            }
            case NAMESPACE -> {
                var namespace = query.getNamespace();
                yield function.apply(kind, namespace.getQuestionCase().getNumber(), namespace.getObject());
            }
            case ARRAY -> {
                var array = query.getArray();
                yield function.apply(kind, array.getQuestionCase().getNumber(), array.getObject());
            }
            case INSPECT, NAMES, QUESTION_NOT_SET -> function.apply(kind, 0, 0);
            case OPEN_CURSOR, CLOSE_CURSOR, EVENT, LATCH -> withoutValues;
        };
    }

    /** Returns the lock whose release a command forces; empty for other commands. */
    public static OptionalLong forcedLock(Command command) {
        return command.getLock().hasForceRelease()
                ? OptionalLong.of(command.getLock().getObject())
                : OptionalLong.empty();
    }

    /** Returns whether the lock of a forced release was held; empty for the replies of other commands. */
    public static Optional<Boolean> wasForcedLockHeld(Reply reply) {
        return reply.getLock().hasForced()
                ? Optional.of(reply.getLock().getForced().getWasHeld())
                : Optional.empty();
    }
}
