// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.access;

import io.holdfast.protocol.v1.Grant;
import io.holdfast.protocol.v1.Right;
import io.holdfast.statemachine.rows.Basis;
import io.holdfast.statemachine.rows.ObjectRow;
import io.holdfast.statemachine.rows.Share;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Evaluates bases for one check. A basis is a grant that a user has used for something that lasts. So a revocation
 * changes no row: each later check finds that the basis does not hold.
 */
final class Bases {
    /** Bases that never hold, because no user has the id 0. */
    static final List<Basis> NEVER =
            List.of(of(0, Grant.newBuilder().setRight(Right.RIGHT_ADMIN).build()));

    /** Maximum number of bases in a stored list. */
    private static final int STORED = 32;
    /** Number of bases of one list, and of the origins that it names, from which no further origin is read. */
    private static final int FOLLOWED = 128;
    /** Number of bases after which no further list holds in the same check. */
    private static final int CHECKED = 256;

    private final ObjectRights rights;
    private int checked;

    Bases(ObjectRights rights) {
        this.rights = rights;
    }

    static Basis of(long user, Grant grant) {
        return Basis.newBuilder().setUser(user).setGrant(grant).build();
    }

    static Basis originOf(long object) {
        return Basis.newBuilder().setOriginOf(object).build();
    }

    /** Returns the bases on which a container passes its rights to an object; none for a home. */
    static List<Basis> ofContainer(List<Share> shares, long container) {
        for (Share share : shares) {
            if (share.getContainer() == container) {
                return share.getBasesList();
            }
        }
        return List.of();
    }

    /** Returns whether the users still have all these grants. */
    boolean hold(List<Basis> bases) {
        return bases.isEmpty() || (checked < CHECKED && grants(bases).stream().allMatch(rights.known()::holds));
    }

    /** Returns whether this check has evaluated so many bases that no further list holds. */
    boolean isUsedUp() {
        return checked >= CHECKED;
    }

    /** Returns the grants among the bases, and those of the origins that they name. */
    List<Basis> grants(List<Basis> bases) {
        List<Basis> all = new ArrayList<>(bases);
        Set<Long> seen = new TreeSet<>();
        for (int i = 0; i < all.size() && all.size() < FOLLOWED; i++) {
            long object = all.get(i).getOriginOf();
            ObjectRow row = object != 0 && seen.add(object) ? rights.row(object) : null;
            if (row != null) {
                all.addAll(row.getOriginList());
            }
        }
        checked += all.size();
        return all.stream().filter(Basis::hasGrant).distinct().toList();
    }

    /**
     * Returns the list to store for these bases. It has the grants of their origins itself, because those objects may
     * be deleted. Too many grants never hold, because leaving one out would hide its revocation.
     */
    List<Basis> toStore(List<Basis> first, List<Basis> second) {
        List<Basis> both = Stream.concat(first.stream(), second.stream()).toList();
        List<Basis> grants = grants(both);
        return grants.size() > STORED
                ? NEVER
                : Stream.concat(grants.stream(), both.stream())
                        .distinct()
                        .limit(STORED)
                        .toList();
    }
}
