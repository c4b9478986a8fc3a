// SPDX-License-Identifier: Apache-2.0
package io.holdfast.embedded;

import io.holdfast.server.config.ConfigInCode;
import io.holdfast.server.config.Endpoint;
import io.holdfast.server.config.MemberConfig;
import io.holdfast.server.config.NodeConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Configuration file in the directory of a single node. It keeps the ports, and the command line can read it. */
record SingleFile(Path directory) {
    static final String NODE = "n1";

    Path path() {
        return directory.resolve(ConfigInCode.FILE_IN_FOLDER);
    }

    /** Returns false also for an empty file, which a crash during the first start can leave. */
    boolean exists() {
        return path().toFile().length() > 0;
    }

    /** Writes the file. The node must have locked the directory. */
    void write(NodeConfig config) throws IOException {
        MemberConfig self = config.self();
        String text = """
                # HoldfastNode.single reads this file. So does the command line, with --config.
                cluster: '%s'
                nodes:
                  %s: {client: %s, raft: %s, http: %s, data: .}
                """.formatted(
                        config.cluster(),
                        self.name(),
                        address(self.client(), self.advertised().client()),
                        address(self.raft(), self.advertised().raft()),
                        address(self.http(), self.advertised().http()));
        Files.writeString(path(), text, StandardOpenOption.CREATE, StandardOpenOption.SYNC);
    }

    private static String address(Endpoint listen, Endpoint advertise) {
        return listen.equals(advertise)
                ? "'" + listen + "'"
                : "{listen: '" + listen + "', advertise: '" + advertise + "'}";
    }
}
