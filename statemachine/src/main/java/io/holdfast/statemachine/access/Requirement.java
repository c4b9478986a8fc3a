// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.access;

import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.Right;

/**
 * Right that a command or query needs to the object that it names by id. The compiler asks for each new kind here.
 *
 * @param object the id of the object; 0 if the request names none
 * @param mayGiveBack whether the command may only give back what its session holds, which needs no right
 */
public record Requirement(Right right, long object, boolean mayGiveBack) {
    private static final Requirement NONE = new Requirement(Right.RIGHT_UNSPECIFIED, 0, false);

    /** Returns the requirement of a command. */
    public static Requirement of(Command command) {
        return switch (command.getOperationCase()) {
            case LOCK ->
                new Requirement(
                        command.getLock().hasForceRelease() ? Right.RIGHT_MANAGE : Right.RIGHT_WRITE,
                        command.getLock().getObject(),
                        command.getLock().hasRelease());
            case SEMAPHORE ->
                write(command.getSemaphore().getObject(), command.getSemaphore().hasRelease());
            case BARRIER ->
                write(command.getBarrier().getObject(), command.getBarrier().hasActionDone());
            case QUEUE ->
                write(
                        command.getQueue().getObject(),
                        command.getQueue().hasAck() || command.getQueue().hasNack());
            case CONDITION -> write(command.getCondition().getObject(), false);
            case EVENT -> write(command.getEvent().getObject(), false);
            case LATCH -> write(command.getLatch().getObject(), false);
            case VALUE -> write(command.getValue().getObject(), false);
            case DICT -> write(command.getDict().getObject(), false);
            case LIST -> write(command.getList().getObject(), false);
            case NAMESPACE -> write(command.getNamespace().getObject(), false);
            case ARRAY -> write(command.getArray().getObject(), false);
            case DROP, CANCEL -> new Requirement(Right.RIGHT_UNSPECIFIED, 0, true);
            case OPEN, CREATE, DELETE, REFUSED, OPERATION_NOT_SET -> NONE;
        };
    }

    /** Returns the requirement of a query. */
    static Requirement of(Query query) {
        return switch (query.getQuestionCase()) {
            case EVENT -> read(query.getEvent().getObject());
            case LATCH -> read(query.getLatch().getObject());
            case QUEUE -> read(query.getQueue().getObject());
            case VALUE -> read(query.getValue().getObject());
            case DICT -> read(query.getDict().getObject());
            case LIST -> read(query.getList().getObject());
            case NAMESPACE -> read(query.getNamespace().getObject());
            case ARRAY -> read(query.getArray().getObject());
            case INSPECT, NAMES, OPEN_CURSOR, CLOSE_CURSOR, QUESTION_NOT_SET -> NONE;
        };
    }

    /** Returns the object that a new object with these parameters changes; 0 if there is none. */
    static long partnerOf(Parameters parameters) {
        return parameters.hasCondition()
                ? parameters.getCondition().getLock()
                : parameters.getQueue().getDeadLetter();
    }

    private static Requirement write(long object, boolean mayGiveBack) {
        return new Requirement(Right.RIGHT_WRITE, object, mayGiveBack);
    }

    private static Requirement read(long object) {
        return new Requirement(Right.RIGHT_READ, object, false);
    }
}
