// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.object;

import io.holdfast.cli.common.ExitCode;
import io.holdfast.cli.dump.Dump;
import io.holdfast.client.HoldfastClient;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Prints containers for {@code load}. */
@Command(
        name = "dump",
        description = {
            "Prints the contents of containers at one instant, as JSON lines for 'load'.",
            "Containers are values, dicts, sets, lists, queues, namespaces and arrays. Standard error reports omissions."
        })
public final class DumpCommand extends SessionSubcommand {
    @Parameters(paramLabel = "PREFIX", arity = "0..1", description = "The beginning of the names. Default: all names.")
    private String prefix = "";

    @Override
    int run(HoldfastClient client) {
        warn("containers dumped: " + new Dump(client, prefix, this::printValue, this::warn).write());
        return ExitCode.OK;
    }
}
