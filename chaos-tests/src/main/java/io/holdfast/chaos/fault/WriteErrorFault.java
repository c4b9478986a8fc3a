// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.fault;

import io.holdfast.chaos.cluster.SystemFaults;

/** Broken disk. */
final class WriteErrorFault extends DiskErrorFault {

    WriteErrorFault() {
        super(SystemFaults.Disk.WRITE_ERROR);
    }

    @Override
    public String description() {
        return "Makes the writes of one node fail with an I/O error.";
    }
}
