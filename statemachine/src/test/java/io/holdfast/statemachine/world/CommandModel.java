// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.world;

import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Outcome;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.statemachine.log.SessionCommand;
import java.util.List;
import java.util.Objects;

/** Applies commands to the model of a world: resent commands, refused commands, and commands to objects. */
final class CommandModel {
    private final WorldModel world;

    CommandModel(WorldModel world) {
        this.world = world;
    }

    void apply(SessionCommand item, boolean isSkipped) {
        Command command = item.getCommand();
        world.session = item.getSession();
        world.sequence = command.getSequence();
        world.guards = command.getGuardsList();
        world.commanded = 0;
        ModelSession own = world.sessions.get(world.session);
        world.touchedSessions.add(world.session);
        if (world.isSessionEnding(world.session)) {
            world.serving.catchUp(0);
            world.reported.refused(Invariant.SEMANTICS, world.session, world.sequence, RefusalCode.SESSION_ENDED);
        } else if (isSkipped) {
            acknowledge(own.id, command.getAcknowledgedList());
        } else if (world.sequence <= own.lastSequence) {
            toldAgain(own);
        } else if (world.sequence > own.lastSequence + 1) {
            world.reported.violation(world.session);
        } else {
            own.lastSequence = world.sequence;
            acknowledge(own.id, command.getAcknowledgedList());
            dispatch(command);
        }
    }

    /** Applies an acknowledgement of outcomes. */
    void acknowledge(long session, List<Long> sequences) {
        if (world.isSessionEnding(session)) {
            return;
        }
        world.touchedSessions.add(session);
        ModelSession own = world.sessions.get(session);
        List<Outcome> waitRemoved = sequences.stream()
                .map(own.kept::remove)
                .filter(Objects::nonNull)
                .toList();
        for (Outcome outcome : waitRemoved) {
            if (outcome.getDone().hasReturnable()) {
                world.returns.received(session, outcome.getDone());
            }
        }
    }

    private void toldAgain(ModelSession own) {
        Outcome first = own.kept.get(world.sequence);
        if (first != null) { // otherwise the command waits, or the client has acknowledged the outcome
            world.serving.catchUp(0);
            world.reported.again(world.session, world.sequence, first);
        }
    }

    private void dispatch(Command command) {
        if (!command.getGuardsList().stream().allMatch(world.tokens::holds)) {
            world.refused(Invariant.GUARDS, RefusalCode.STALE_TOKEN, refusal -> true);
            return;
        }
        switch (command.getOperationCase()) {
            case OPEN -> world.lives.open(command.getOpen());
            case DELETE -> world.lives.delete(command.getDelete().getName());
            case EXPIRE -> world.expiry.apply(command.getExpire());
            case CANCEL -> cancel(command.getCancel().getSequence());
            case CREATE -> world.lives.create(command.getCreate());
            case DROP -> world.lives.drop(command.getDrop().getObject());
            case SUBSCRIBE -> world.feeds.subscribe(command.getSubscribe().getFeed());
            case TRANSACTION -> new TransactionModel(world, this::dispatch).apply(command.getTransaction());
            case REFUSED -> world.refused(command.getRefused().getCode());
            case OPERATION_NOT_SET -> world.refused(RefusalCode.UNSUPPORTED);
            default -> {
                world.commanded = KindGenerators.object(command);
                ObjectModel object = world.objects.get(world.commanded);
                if (object == null || !KindGenerators.isFor(command, object.kind)) {
                    world.refused(WorldModel.missing(world.commanded, object != null));
                } else {
                    world.touchedObjects.add(object.id);
                    object.apply(world, command);
                }
            }
        }
    }

    private void cancel(long ofSequence) {
        ModelWait wait = world.sessions.get(world.session).waits.get(ofSequence);
        if (wait != null && world.serving.deleted.containsKey(wait.object())) {
            world.serving.tellDeleted(world.awaited(wait), wait);
            world.decided(false);
        } else {
            world.decided(wait != null && world.awaited(wait).cancelled(world, wait));
        }
    }
}
