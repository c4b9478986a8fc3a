// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.lock;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * An {@code unlock} that releases the current grant, because the client knows no handle that must be the current one.
 * Tokens are revisions, so the revision of the release tells which grant it has ended.
 */
final class UnlockWithoutHandle implements OpenReleases.Release {
    private final HeldLocks heldLocks;
    private final List<LockHold> grants = new ArrayList<>(0);
    /** The revision of the release; 0 before its outcome, and after it has ended a hold. */
    private long revision;

    UnlockWithoutHandle(HeldLocks heldLocks) {
        this.heldLocks = heldLocks;
    }

    @Override
    public boolean takes(LockHold granted, boolean isImmediate) {
        grants.add(granted);
        return revision != 0 && released(revision);
    }

    /** Ends the newest hold of the last grant before the release. Returns false if no such grant has arrived. */
    boolean released(long at) {
        grants.removeIf(granted -> granted.token() > at);
        LockHold last =
                grants.stream().max(Comparator.comparingLong(LockHold::token)).orElse(null);
        revision = last == null ? at : 0;
        if (last == null) {
            return false;
        }
        grants.stream().filter(older -> older != last).forEach(heldLocks::replaced);
        RemoteLockHandle handle = last.newest();
        if (handle != null) {
            handle.ended();
        }
        return true;
    }
}
