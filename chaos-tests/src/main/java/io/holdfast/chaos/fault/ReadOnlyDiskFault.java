// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.fault;

import io.holdfast.chaos.cluster.SystemFaults;

/** File system that the kernel has remounted after an error. */
final class ReadOnlyDiskFault extends DiskErrorFault {

    ReadOnlyDiskFault() {
        super(SystemFaults.Disk.READ_ONLY);
    }

    @Override
    public String description() {
        return "Makes the writes of one node fail as on a read-only file system.";
    }
}
