// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which files stay open during a purge. */
class RetainedSegmentsTest {

    @Test
    void closedSegments_areOpenUntilClose(@TempDir Path folder) throws IOException {
        for (String name : List.of("log_0-9", "log_10-19", "log_inprogress_20", "raft-meta")) {
            Files.createFile(folder.resolve(name));
        }

        RetainedSegments retained = RetainedSegments.in(folder);
        assertThat(retained.count()).isEqualTo(2);

        retained.close();
        assertThat(retained.count()).isZero();
    }
}
