// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.fault;

import io.holdfast.chaos.cluster.SystemFaults;

/** Disk that accepts writes, but cannot make them durable. */
final class SyncErrorFault extends DiskErrorFault {

    SyncErrorFault() {
        super(SystemFaults.Disk.SYNC_ERROR);
    }

    @Override
    public String description() {
        return "Makes the syncs of one node fail with an I/O error.";
    }
}
