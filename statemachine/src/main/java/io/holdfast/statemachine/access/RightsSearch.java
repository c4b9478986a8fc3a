// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.access;

import io.holdfast.protocol.v1.Right;
import io.holdfast.statemachine.access.KnownRights.Proof;
import io.holdfast.statemachine.rows.Basis;
import io.holdfast.statemachine.rows.HandleRow;
import io.holdfast.statemachine.rows.ObjectRow;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Searches once, from an object through its containers, for a grant or a handle that gives a caller one right. It stops
 * at objects that an earlier search has decided, so objects with the same containers share their work.
 */
final class RightsSearch {
    /** Maximum number of objects that one search reads. It bounds the depth of nesting, too. */
    private static final int SEARCHED = 64;

    private final ObjectRights rights;
    private final Right right;
    private final Bases bases;
    private final Deque<Step> open = new ArrayDeque<>();
    private final Set<Long> seen = new TreeSet<>();
    /** Objects to which the whole rest of the search was reduced, with the number of reads that were left then. */
    private final Map<Long, Integer> bottlenecks = new TreeMap<>();
    /** True if a limit has kept the search from some containers. */
    private boolean isCut;
    /** True while a search for the right to write would have taken the same steps as this one for the right to read. */
    private boolean isAlsoForWrite;

    /**
     * Object that the search has reached.
     *
     * @param bases the bases on which it passes its rights to the object of the step before
     */
    private record Step(
            long object, List<Basis> bases, @Nullable Step before, int depth) {}

    RightsSearch(ObjectRights rights, Right right, long object) {
        this.rights = rights;
        this.right = right;
        this.isAlsoForWrite = right == Right.RIGHT_READ && rights.known().keeps();
        this.bases = new Bases(rights);
        open.add(new Step(object, List.of(), null, 0));
        seen.add(object);
    }

    boolean succeeds() {
        return find() != null;
    }

    /** Returns the bases of the caller's right, at least one; null if it lacks the right. */
    @Nullable
    List<Basis> bases() {
        Proof found = find();
        if (found == null) {
            return null;
        }
        List<Basis> all = new ArrayList<>();
        HandleRow handle = found.handle();
        if (handle == null) {
            long user = rights.caller().user();
            all.add(Bases.of(user, rights.known().grantFor(user, right, found.name())));
        } else if (handle.getBasesCount() == 0) {
            all.add(Bases.originOf(found.source()));
        } else {
            all.addAll(handle.getBasesList());
        }
        all.addAll(found.shares());
        return all;
    }

    private @Nullable Proof find() {
        long start = open.element().object();
        int read = 0;
        while (read < SEARCHED && !open.isEmpty()) {
            Step step = open.remove();
            // A share is checked only now, because a home mostly gives the right before.
            if (step.bases().isEmpty() || (bases.hold(step.bases()) && seen.add(step.object()))) {
                Proof found = recallOrVisit(step, SEARCHED - read++);
                if (found != null) {
                    return followBack(step, found);
                }
            }
        }
        if (bases.isUsedUp()) {
            rights.known().addFailure(right, start, SEARCHED);
        } else if (isCut || !open.isEmpty()) {
            bottlenecks.forEach((object, left) -> rights.known().addFailure(right, object, left));
        } else {
            seen.forEach(object -> rights.known().addFailure(right, object, Integer.MAX_VALUE));
        }
        return null;
    }

    /** Notes the proofs of all objects from a step back to the first one, and returns that of the first one. */
    private Proof followBack(Step step, Proof proof) {
        rights.known().addProof(right, step.object(), proof, step.depth());
        if (isAlsoForWrite) {
            rights.known().addProof(Right.RIGHT_WRITE, step.object(), proof, step.depth());
        }
        Step before = step.before();
        return before == null ? proof : followBack(before, rights.known().extend(proof, step.bases()));
    }

    private @Nullable Proof recallOrVisit(Step step, int readsLeft) {
        Proof known = rights.known().proof(right, step.object());
        if (known != null && step.depth() + known.length() <= SEARCHED) {
            isAlsoForWrite &= known.equals(rights.known().proof(Right.RIGHT_WRITE, step.object()));
            return known;
        }
        if (open.isEmpty() && !isCut) {
            bottlenecks.put(step.object(), readsLeft);
        }
        int failsWithin = rights.known().failsWithin(right, step.object());
        if (failsWithin < readsLeft) {
            return visit(step);
        }
        isAlsoForWrite = false;
        isCut |= failsWithin != Integer.MAX_VALUE;
        return null;
    }

    private @Nullable Proof visit(Step step) {
        ObjectRow row = rights.row(step.object());
        if (row == null) {
            return null;
        }
        String name = ObjectRights.nameOf(row);
        long user = rights.caller().user();
        boolean isGranted = rights.known().allows(user, right, name);
        isAlsoForWrite = isAlsoForWrite && isGranted == rights.known().allows(user, Right.RIGHT_WRITE, name);
        if (isGranted) {
            return new Proof(step.object(), name, null, List.of(), 1);
        }
        HandleRow handle = name.isEmpty() ? rights.handle(step.object()) : null;
        if (handle != null
                && !(handle.getRetained() && right == Right.RIGHT_MANAGE)
                && bases.hold(handle.getBasesCount() == 0 ? row.getOriginList() : handle.getBasesList())) {
            return new Proof(step.object(), name, handle, List.of(), 1);
        }
        int containers = right == Right.RIGHT_MANAGE ? Math.min(1, row.getContainersCount()) : row.getContainersCount();
        for (long container : row.getContainersList().subList(0, containers)) {
            List<Basis> shared = Bases.ofContainer(row.getSharesList(), container);
            if (shared.isEmpty() ? seen.add(container) : !seen.contains(container)) {
                open.add(new Step(container, shared, step, step.depth() + 1));
            }
        }
        return null;
    }
}
