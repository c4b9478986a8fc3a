// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.access;

import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Grant;
import io.holdfast.protocol.v1.Right;
import io.holdfast.statemachine.rows.Basis;
import io.holdfast.statemachine.rows.HandleRow;
import io.holdfast.statemachine.rows.ObjectRow;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Shares the objects that one command stores. A container becomes a home of a new object. Any later one rests on the
 * rights that the command has needed: to read and write the object, and to write the container.
 */
public final class CommandSharer implements Sharer {
    private final ObjectRights rights;
    private final Command command;
    private final long container;
    private @Nullable List<Basis> ofContainer;

    /** @param container the object that the command changes or creates */
    public CommandSharer(ObjectRights rights, Command command, long container) {
        this.rights = rights;
        this.command = command;
        this.container = container;
    }

    @Override
    public @Nullable List<Basis> share(long object, ObjectRow.Builder row) {
        Bases bases = new Bases(rights);
        if (ObjectRights.passesRights(row, container, bases)) {
            return null;
        }
        boolean isNew = isNew(object, row, bases);
        List<Basis> origin = bases.toStore(row.getOriginList(), isNew ? ofContainer() : List.of());
        row.clearOrigin().addAllOrigin(origin);
        if (isNew) {
            return List.of();
        }
        List<Basis> read = rights.bases(Right.RIGHT_READ, object);
        List<Basis> write = rights.bases(Right.RIGHT_WRITE, object);
        if (read == null || write == null) { // the command only moves the reference within its container
            return null;
        }
        List<Basis> ofObject = new ArrayList<>(read);
        ofObject.addAll(write);
        return bases.toStore(ofObject, ofContainer());
    }

    /** Returns whether no name reaches the object yet, so that only its creator can have stored it. */
    private boolean isNew(long object, ObjectRow.Builder row, Bases bases) {
        if (row.getContainersCount() == 0) {
            return true;
        }
        HandleRow handle = rights.handle(object);
        return handle != null
                && handle.getBasesCount() == 0
                && row.getOriginCount() > 0
                && bases.grants(row.getOriginList()).isEmpty();
    }

    /** Returns the bases on which the command connects the queue that it creates to a dead-letter queue. */
    public List<Basis> ofDeadLetters(long deadLetter) {
        return new Bases(rights).toStore(orNever(rights.bases(Right.RIGHT_WRITE, deadLetter)), ofContainer());
    }

    private List<Basis> ofContainer() {
        if (ofContainer == null) {
            ofContainer = command.hasCreate()
                    ? List.of(Bases.originOf(container))
                    : orNever(
                            command.hasOpen()
                                    ? ofName(command.getOpen().getName())
                                    : rights.bases(Right.RIGHT_WRITE, container));
        }
        return ofContainer;
    }

    /** Prefers the right to write, because administrators take the right to create away after a set-up. */
    private @Nullable List<Basis> ofName(String name) {
        long user = rights.caller().user();
        Grant write = rights.policy().grantFor(user, Right.RIGHT_WRITE, name);
        Grant grant = write != null ? write : rights.policy().grantFor(user, Right.RIGHT_CREATE, name);
        return grant == null ? null : List.of(Bases.of(user, grant));
    }

    private static List<Basis> orNever(@Nullable List<Basis> bases) {
        return bases == null ? Bases.NEVER : bases;
    }
}
