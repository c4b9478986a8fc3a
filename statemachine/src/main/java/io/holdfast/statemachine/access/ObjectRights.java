// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.access;

import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.Right;
import io.holdfast.statemachine.rows.Basis;
import io.holdfast.statemachine.rows.HandleRow;
import io.holdfast.statemachine.rows.LockRow;
import io.holdfast.statemachine.rows.ObjectRow;
import io.holdfast.statemachine.rows.Share;
import io.holdfast.statemachine.store.KeyLocks;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import java.util.ArrayList;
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
 * A grant for the empty prefix covers anonymous objects too. Handles, and containers other than the homes of the
 * object, count only while their {@link Bases} hold. A retained handle gives no right to manage.
 */
public record ObjectRights(Policy policy, View view, Caller caller, KnownRights known) {
    /** Number of the latest containers that an object records besides its first one. */
    private static final int LATEST = 7;

    /** Maximum number of containers that an object records, with the earlier ones of further users. */
    private static final int CONTAINERS = 16;

    /** Creates rights that keep no results. */
    public ObjectRights(Policy policy, View view, Caller caller) {
        this(policy, view, caller, new KnownRights(policy, false));
    }

    /** Returns the name that decides the rights to an object; empty if it never had one. */
    public static String nameOf(ObjectRow row) {
        return row.getName().isEmpty() ? row.getFormerName() : row.getName();
    }

    /**
     * Records that a container stores a reference to an object. Does nothing unless the object is anonymous.
     *
     * @param mayManage tests whether the caller may manage the object; if not, 0 takes the place of the first container
     */
    public static void addContainer(
            long object, ObjectRow.Builder row, long container, Sharer sharer, BooleanSupplier mayManage) {
        List<Basis> bases = row.getName().isEmpty() && row.getFormerName().isEmpty() ? sharer.share(object, row) : null;
        if (bases == null) {
            return;
        }
        List<Long> containers = new ArrayList<>(row.getContainersList());
        if (!containers.contains(container)) {
            if (containers.isEmpty() && !mayManage.getAsBoolean()) {
                containers.add(0L);
            }
            containers.add(container);
        }
        List<Share> shares = new ArrayList<>(row.getSharesList());
        shares.removeIf(share -> share.getContainer() == container);
        if (!bases.isEmpty()) {
            shares.add(Share.newBuilder()
                    .setContainer(container)
                    .addAllBases(bases)
                    .build());
        }
        displace(containers, shares);
        shares.removeIf(share -> !containers.contains(share.getContainer()));
        row.clearContainers().addAllContainers(containers).clearShares().addAllShares(shares);
    }

    /**
     * Removes earlier containers. The latest one of each user stays, so that the copies of one user do not take the
     * object from another. Containers without bases, such as all of earlier versions, count as those of one user.
     */
    private static void displace(List<Long> containers, List<Share> shares) {
        Set<Long> users = new TreeSet<>();
        int kept = 0;
        for (int i = containers.size() - 1; i > 0; i--) {
            List<Basis> bases = Bases.ofContainer(shares, containers.get(i));
            boolean isLatestOfUser =
                    users.add(bases.isEmpty() ? 0 : bases.get(0).getUser());
            if (kept < LATEST || (isLatestOfUser && kept < CONTAINERS - 1)) {
                kept++;
            } else {
                containers.remove(i);
            }
        }
    }

    /** Returns whether the object of the row has the rights of that container. */
    static boolean passesRights(ObjectRow.Builder row, long container, Bases bases) {
        return row.getContainersList().contains(container)
                && bases.hold(Bases.ofContainer(row.getSharesList(), container));
    }

    /** Returns whether the caller has the right to an object. */
    public boolean allows(Right right, long object) {
        return known.allows(caller.user(), Right.RIGHT_ADMIN, "") || new RightsSearch(this, right, object).succeeds();
    }

    /** Returns the bases of the caller's right to an object; null if it lacks the right. */
    @Nullable
    List<Basis> bases(Right right, long object) {
        return new RightsSearch(this, right, object).bases();
    }

    /** Returns the handle of the caller's session; null if there is none, or if its user was removed. */
    @Nullable
    HandleRow handle(long object) {
        return policy.user(caller.user()) == null || !known.mayHaveHandle(view, caller.session(), object)
                ? null
                : view.get(Tables.HANDLES, Tables.HANDLES.key(caller.session(), object));
    }

    /**
     * Returns the row for a new handle of the caller, which has created the object or taken it from a queue. Only the
     * creator gets all rights without a basis, or a consumer after all containers were deleted.
     */
    public HandleRow newHandle(long object) {
        known.addHandle(object);
        ObjectRow row = row(object);
        if (row == null || row.getContainersList().stream().allMatch(container -> row(container) == null)) {
            return HandleRow.getDefaultInstance();
        }
        List<Basis> taken = bases(Right.RIGHT_WRITE, object);
        return HandleRow.newBuilder()
                .addAllBases(taken == null ? Bases.NEVER : new Bases(this).toStore(taken, List.of()))
                .build();
    }

    /** Returns the bases of a handle that the caller retains: those of its rights to read and to write the object. */
    public List<Basis> basesToRetain(long object) {
        known.addHandle(object);
        List<Basis> read = bases(Right.RIGHT_READ, object);
        List<Basis> write = bases(Right.RIGHT_WRITE, object);
        return read == null || write == null ? Bases.NEVER : new Bases(this).toStore(read, write);
    }

    /**
     * Returns why the caller lacks the right to an object. Returns null if it has the right, or if the object does not
     * exist. The refusal does not contain the name, because ids are easy to guess.
     */
    public @Nullable Refusal refusal(Right right, long object) {
        ObjectRow row = row(object);
        if (row == null) {
            LockRow key = KeyLocks.find(view, object);
            return key == null ? null : refusal(right, key.getTable());
        }
        if (!allows(right, object)) {
            return policy.denial(caller.user(), right, "the object " + object);
        }
        // A wait for a condition acquires its lock.
        boolean usesLock = right == Right.RIGHT_WRITE && row.getParameters().hasCondition();
        return usesLock ? refusal(right, row.getParameters().getCondition().getLock()) : null;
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
