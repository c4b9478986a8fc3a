// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.dump;

import io.holdfast.client.HoldfastClient;
import io.holdfast.server.remote.CommandFailedException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;

/** Stores a dump. A failure is a {@link CommandFailedException} with the source, the line and the cause. */
public final class Load {
    /** The treatment of a container that exists. */
    public enum Existing {
        REFUSE,
        MERGE,
        REPLACE;

        void check(String label, boolean isNew) {
            if (!isNew && this == REFUSE) {
                throw new IllegalArgumentException("'" + label + "' exists; delete it, or add --replace or --merge");
            }
        }
    }

    private final HoldfastClient client;
    private final String source;
    private final CheckPass check;
    private final WritePass write;

    /** Prepares one load. {@code source} names the input in messages. */
    public Load(HoldfastClient client, Existing existing, String source) {
        RawSession requests = new RawSession(client);
        InitialContents initial = new InitialContents(requests.maxValueBytes());
        this.client = client;
        this.source = source;
        this.check = new CheckPass(requests, existing, initial);
        this.write = new WritePass(requests, existing, initial);
    }

    /** Checks the whole file, then stores it, and returns the number of containers. */
    public long checkAndWrite(FileChannel file) throws IOException {
        var _ = read(check, Channels.newInputStream(file.position(0)));
        check.obsolete().forEach(client::delete);
        return write(Channels.newInputStream(file.position(0)));
    }

    /** Stores the lines while it reads them, and returns the number of containers. */
    public long write(InputStream in) {
        return read(write, in);
    }

    private long read(Pass pass, InputStream in) {
        try {
            long containers = new DumpReader(pass).read(in);
            pass.endFile();
            return containers;
        } catch (LineException e) {
            String state = write.hasWritten() ? "A part was loaded, and stays." : "Nothing was loaded.";
            throw new CommandFailedException(source + ", " + e.getMessage() + ". " + state, e);
        }
    }

    static IllegalArgumentException queueIsFull() {
        return new IllegalArgumentException("the queue is full, because it has other items; remove them first");
    }
}
