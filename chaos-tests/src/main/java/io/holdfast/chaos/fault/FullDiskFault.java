// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.fault;

import io.holdfast.chaos.cluster.SystemFaults;

/** Disk that another process fills faster than the node checks its free space. */
final class FullDiskFault extends DiskErrorFault {

    FullDiskFault() {
        super(SystemFaults.Disk.FULL);
    }

    @Override
    public String description() {
        return "Makes the writes of one node fail for lack of space.";
    }
}
