// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.object;

import io.holdfast.cli.common.StandardStreams;
import io.holdfast.cli.dump.Load;
import io.holdfast.client.HoldfastClient;
import io.holdfast.protocol.text.TextInput;
import io.holdfast.server.remote.CommandFailedException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Stores the output of {@code dump}. */
@Command(
        name = "load",
        description = {
            "Creates and fills the containers of a dump.",
            "It is not atomic. A file is checked before the first change; a pipe is loaded while it is read."
        })
public final class LoadCommand extends SessionSubcommand {
    @Parameters(paramLabel = "FILE", description = "The dump, or - for standard input.")
    private Path file = Path.of("");

    @Option(
            names = "--merge",
            description =
                    "Writes into existing containers: overwrites keys, values and cells, and appends to lists and queues. Default: such a container is an error.")
    private boolean merges;

    @Override
    int run(HoldfastClient client) {
        boolean isPiped = StandardStreams.areNamedBy(file);
        if (!isPiped && Files.isRegularFile(file)) {
            readFile(new Load(client, merges, false));
        }
        Load load = new Load(client, merges, true);
        long containers = isPiped ? load.read(System.in, "standard input") : readFile(load);
        return print("containers loaded: " + containers, Map.of("containers", containers));
    }

    private long readFile(Load load) {
        try (InputStream in = Files.newInputStream(file)) {
            return load.read(in, file.toString());
        } catch (IOException e) {
            throw new CommandFailedException(file + " " + TextInput.problem(e), e);
        }
    }
}
