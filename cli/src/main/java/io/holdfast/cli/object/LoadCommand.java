// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.object;

import io.holdfast.cli.common.StandardStreams;
import io.holdfast.cli.dump.Load;
import io.holdfast.client.HoldfastClient;
import io.holdfast.protocol.text.TextInput;
import io.holdfast.server.remote.CommandFailedException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Stores the output of {@code dump}. */
@Command(
        name = "load",
        description = {
            "Creates and fills the containers of a dump.",
            "It is not atomic. The whole input is checked before the first change."
        })
public final class LoadCommand extends SessionSubcommand {
    private static final int BLOCK_BYTES = 1 << 16;

    @Parameters(paramLabel = "FILE", description = "The dump, or - for standard input.")
    private Path file = Path.of("");

    @Option(
            names = "--merge",
            description =
                    "Writes into existing containers: overwrites keys, values and cells, and appends to lists and queues. Default: such a container is an error.")
    private boolean merges;

    @Option(
            names = "--replace",
            description = "Replaces the contents of existing containers, so that a repeated load gives the same state.")
    private boolean replaces;

    @Override
    int run(HoldfastClient client) {
        if (merges && replaces) {
            throw new CommandFailedException("--merge and --replace exclude each other; use one of them");
        }
        Load.Existing otherwise = merges ? Load.Existing.MERGE : Load.Existing.REFUSE;
        String source = StandardStreams.areNamedBy(file) ? "standard input" : file.toString();
        try {
            long containers = load(new Load(client, replaces ? Load.Existing.REPLACE : otherwise, source));
            return print("containers loaded: " + containers, Map.of("containers", containers));
        } catch (IOException e) {
            throw new CommandFailedException(source + " " + TextInput.problem(e), e);
        }
    }

    private long load(Load load) throws IOException {
        if (StandardStreams.areNamedBy(file)) {
            return loadPipe(load, System.in);
        }
        if (Files.isRegularFile(file)) {
            try (FileChannel channel = FileChannel.open(file)) {
                return load.checkAndWrite(channel);
            }
        }
        try (InputStream pipe = Files.newInputStream(file)) {
            return loadPipe(load, pipe);
        }
    }

    /** Copies a pipe to a temporary file, so that it can be read twice. */
    private long loadPipe(Load load, InputStream pipe) throws IOException {
        FileChannel copy;
        try {
            copy = FileChannel.open(
                    Files.createTempFile("holdfast-load", null),
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.DELETE_ON_CLOSE);
        } catch (IOException e) {
            return loadUnchecked(load, pipe, e);
        }
        try (copy) {
            for (byte[] block = pipe.readNBytes(BLOCK_BYTES); block.length > 0; block = pipe.readNBytes(BLOCK_BYTES)) {
                ByteBuffer left = ByteBuffer.wrap(block);
                try {
                    while (left.hasRemaining()) {
                        copy.write(left);
                    }
                } catch (IOException e) {
                    InputStream rest = new SequenceInputStream(
                            new ByteArrayInputStream(block, left.position(), left.remaining()), pipe);
                    return loadUnchecked(
                            load, new SequenceInputStream(Channels.newInputStream(copy.position(0)), rest), e);
                }
            }
            return load.checkAndWrite(copy);
        }
    }

    private long loadUnchecked(Load load, InputStream in, IOException cause) {
        warn("loading without a check, because a temporary file cannot be written: " + cause.getMessage());
        return load.write(in);
    }
}
