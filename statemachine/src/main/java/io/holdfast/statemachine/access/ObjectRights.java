// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.access;

import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.Right;
import io.holdfast.statemachine.rows.ObjectRow;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Rights of one caller to objects.
 *
 * <p>The grants decide for an object with a name, and for one whose name was deleted. An anonymous object has the
 * rights of the objects that have stored it, and a session with a handle has all rights to it. Only the first container
 * passes on the right to manage, so a user cannot gain that right by storing the object in a container of its own.
 * A grant for the empty prefix covers anonymous objects too.
 */
public record ObjectRights(Policy policy, View view, Caller caller) {
    /** Maximum number of containers that an object records. */
    private static final int CONTAINERS = 8;

    /** Maximum number of objects that one check reads. It bounds the depth of nesting, too. */
    private static final int SEARCHED = 64;

    /** Returns the name that decides the rights to an object; empty if it never had one. */
    public static String nameOf(ObjectRow row) {
        return row.getName().isEmpty() ? row.getFormerName() : row.getName();
    }

    /**
     * Records that a container stores a reference to an anonymous object.
     *
     * @param mayManage tests whether the caller may manage the object; if not, 0 takes the place of the first container
     */
    public static void addContainer(ObjectRow.Builder row, long container, BooleanSupplier mayManage) {
        if (!row.getName().isEmpty()
                || !row.getFormerName().isEmpty()
                || row.getContainersList().contains(container)) {
            return;
        }
        List<Long> containers = new ArrayList<>(row.getContainersList());
        if (containers.isEmpty() && !mayManage.getAsBoolean()) {
            containers.add(0L);
        }
        if (containers.size() == CONTAINERS) {
            containers.remove(1);
        }
        row.clearContainers().addAllContainers(containers).addContainers(container);
    }

    /** Returns whether the caller has the right to an object. */
    public boolean allows(Right right, long object) {
        if (policy.isAdmin(caller.user())) {
            return true;
        }
        Deque<Long> open = new ArrayDeque<>(List.of(object));
        Set<Long> seen = new TreeSet<>(open);
        for (int read = 0; read < SEARCHED && !open.isEmpty(); read++) {
            long id = open.remove();
            ObjectRow row = row(id);
            if (row == null) {
                continue;
            }
            if (policy.allows(caller.user(), right, nameOf(row)) || (nameOf(row).isEmpty() && hasHandle(id))) {
                return true;
            }
            row.getContainersList().stream()
                    .limit(right == Right.RIGHT_MANAGE ? 1 : CONTAINERS)
                    .filter(seen::add)
                    .forEach(open::add);
        }
        return false;
    }

    private boolean hasHandle(long object) {
        return policy.user(caller.user()) != null
                && view.get(Tables.HANDLES, Tables.HANDLES.key(caller.session(), object)) != null;
    }

    /**
     * Returns why the caller lacks the right to an object. Returns null if it has the right, or if the object does not
     * exist. The refusal does not contain the name, because ids are easy to guess.
     */
    public @Nullable Refusal refusal(Right right, long object) {
        ObjectRow row = row(object);
        if (row == null) {
            return null;
        }
        if (!allows(right, object)) {
            return policy.denial(caller.user(), right, "the object " + object);
        }
        // A wait for a condition acquires its lock.
        boolean usesLock = right == Right.RIGHT_WRITE && row.getParameters().hasCondition();
        return usesLock ? refusal(right, Requirement.partnerOf(row.getParameters())) : null;
    }

    /** Returns why the caller may not store a reference to an object; null if it may. */
    public @Nullable Refusal referenceRefusal(long object) {
        ObjectRow row = row(object);
        Refusal read = refusal(Right.RIGHT_READ, object);
        if (row != null && nameOf(row).isEmpty()) { // the reference passes on both rights
            return read != null ? read : refusal(Right.RIGHT_WRITE, object);
        }
        return read == null ? null : refusal(Right.RIGHT_WRITE, object);
    }

    @Nullable
    ObjectRow row(long object) {
        return view.get(Tables.OBJECTS, Tables.OBJECTS.key(object));
    }
}
