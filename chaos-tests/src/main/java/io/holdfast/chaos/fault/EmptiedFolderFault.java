// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.fault;

import io.holdfast.chaos.history.RunKeys;
import io.holdfast.chaos.testbed.Testbed;
import io.holdfast.server.raft.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Loss of a log whose entries the node has acknowledged. */
final class EmptiedFolderFault implements Fault {

    @Override
    public String description() {
        return "Empties the Raft folder of a stopped node, and keeps its identity. The node must refuse to start.";
    }

    @Override
    public Evidence inject(Testbed bed) throws IOException {
        String node = bed.victim();
        bed.nodes().kill(List.of(node));
        Path raft = bed.nodes().data(node).resolve("raft");
        Path aside = Files.move(raft, bed.cluster().folder().resolve("aside"));
        Files.createDirectory(raft);
        Evidence refusal = requireRefusal(bed, node);
        FileTrees.delete(raft);
        Files.move(aside, raft);
        return refusal;
    }

    /** Starts a node with damaged data. It must exit with a message that names the way out. */
    static Evidence requireRefusal(Testbed bed, String node) throws IOException {
        String advice = "member replace " + node;
        long before = bed.nodes().logged(node, advice);
        bed.nodes().start(node);
        if (!bed.nodes().awaitExit(node, Duration.ofMinutes(1))) {
            bed.recorder().note(RunKeys.ERROR, "node", node + " started with damaged data");
            return new Evidence(true, node + " did not refuse to start");
        }
        return Evidence.count(bed.nodes().logged(node, advice) - before, "refusal of " + node + " to start");
    }
}
