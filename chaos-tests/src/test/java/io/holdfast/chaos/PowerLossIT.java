// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import io.holdfast.chaos.cluster.PowerLoss;
import io.holdfast.chaos.power.PowerLossRun;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * All nodes lose power under load, and their disks lose any subset of the unsynced data. Skipped without a C compiler.
 */
class PowerLossIT {
    @TempDir
    private Path folder;

    @Test
    void cluster_servesAgain_afterAPowerLoss_andRefusesADamagedLog() {
        run(Long.getLong("seed", 1), 1, 1);
    }

    @Test
    @Tag("nightly")
    void cluster_servesAgain_afterEachOfTenPowerLosses_andRefusesEachDamagedLog() {
        run(Long.getLong("seed", System.nanoTime()), 10, 10);
    }

    private void run(long seed, int losses, int damages) {
        PowerLossRun.Result result = new PowerLossRun(seed, losses, damages, power()).run();
        System.out.println("seed " + seed + ": " + result);
        assertThat(result.violations())
                .as("-Dit.test=PowerLossIT -Dseed=%d", seed)
                .isEmpty();
        assertThat(result.refused()).isEqualTo(damages);
        assertThat(result.lost().pages()).as("pages were lost").isPositive();
    }

    private PowerLoss power() {
        try {
            return PowerLoss.prepare(folder);
        } catch (IOException e) {
            return abort(e.getMessage());
        }
    }
}
