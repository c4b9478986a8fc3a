// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.access;

import io.holdfast.protocol.v1.Grant;
import io.holdfast.protocol.v1.Right;
import io.holdfast.statemachine.rows.Basis;
import io.holdfast.statemachine.rows.HandleRow;
import io.holdfast.statemachine.rows.ObjectRow;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Searches once, from an object through its containers, for a grant or a handle that gives a caller one right. */
final class RightsSearch {
    /** Maximum number of objects that one search reads. It bounds the depth of nesting, too. */
    private static final int SEARCHED = 64;

    private final ObjectRights rights;
    private final Right right;
    private final Bases bases;
    private final Deque<Step> open = new ArrayDeque<>();
    private final Set<Long> seen = new TreeSet<>();

    /**
     * Object that the search has reached.
     *
     * @param bases the bases on which it passes its rights to the object of the step before
     */
    private record Step(
            long object, List<Basis> bases, @Nullable Step before) {}

    /**
     * Object that gives the right.
     *
     * @param handle the handle to it; null if a grant for its name gives the right
     */
    private record Found(Step step, String name, @Nullable HandleRow handle) {}

    RightsSearch(ObjectRights rights, Right right, long object) {
        this.rights = rights;
        this.right = right;
        this.bases = new Bases(rights);
        open.add(new Step(object, List.of(), null));
        seen.add(object);
    }

    boolean succeeds() {
        return find() != null;
    }

    /** Returns the bases of the caller's right, at least one; null if it lacks the right. */
    @Nullable
    List<Basis> bases() {
        Found found = find();
        if (found == null) {
            return null;
        }
        List<Basis> all = new ArrayList<>();
        HandleRow handle = found.handle();
        if (handle == null) {
            long user = rights.caller().user();
            Grant grant = rights.policy().grantFor(user, right, found.name());
            all.add(Bases.of(user, Objects.requireNonNull(grant)));
        } else if (handle.getBasesCount() == 0) {
            all.add(Bases.originOf(found.step().object()));
        } else {
            all.addAll(handle.getBasesList());
        }
        for (Step step = found.step(); step != null; step = step.before()) {
            all.addAll(step.bases());
        }
        return all;
    }

    private @Nullable Found find() {
        int read = 0;
        while (read < SEARCHED && !open.isEmpty()) {
            Step step = open.remove();
            // A share is checked only now, because a home mostly gives the right before.
            if (step.bases().isEmpty() || (bases.hold(step.bases()) && seen.add(step.object()))) {
                read++;
                Found found = visit(step);
                if (found != null) {
                    return found;
                }
            }
        }
        return null;
    }

    private @Nullable Found visit(Step step) {
        ObjectRow row = rights.row(step.object());
        if (row == null) {
            return null;
        }
        String name = ObjectRights.nameOf(row);
        if (rights.policy().allows(rights.caller().user(), right, name)) {
            return new Found(step, name, null);
        }
        HandleRow handle = name.isEmpty() ? rights.handle(step.object()) : null;
        if (handle != null
                && !(handle.getRetained() && right == Right.RIGHT_MANAGE)
                && bases.hold(handle.getBasesCount() == 0 ? row.getOriginList() : handle.getBasesList())) {
            return new Found(step, name, handle);
        }
        int containers = right == Right.RIGHT_MANAGE ? Math.min(1, row.getContainersCount()) : row.getContainersCount();
        for (long container : row.getContainersList().subList(0, containers)) {
            List<Basis> shared = Bases.ofContainer(row.getSharesList(), container);
            if (shared.isEmpty() ? seen.add(container) : !seen.contains(container)) {
                open.add(new Step(container, shared, step));
            }
        }
        return null;
    }
}
