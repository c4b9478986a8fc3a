// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos;

import java.nio.file.Path;
import java.util.Random;
import picocli.CommandLine.Option;

/** Options of all commands that write reports. */
final class CommonOptions {

    @Option(names = "--seed", paramLabel = "S", description = "Seed of the faults and the calls. Default: random.")
    long seed = new Random().nextLong(1_000_000_000);

    @Option(names = "--reports", paramLabel = "FOLDER", description = "Folder of the reports. Default: chaos-reports.")
    Path reports = Path.of("chaos-reports");
}
