// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.fault;

import io.holdfast.chaos.cluster.Await;
import io.holdfast.chaos.testbed.Testbed;
import io.holdfast.server.remote.MemberView;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Second crash before a node is ready again. */
final class KillRecoveringFault implements Fault {

    @Override
    public String description() {
        return "Kills a node, and kills it again while it recovers.";
    }

    @Override
    public Evidence inject(Testbed bed) throws IOException {
        String node = bed.victim();
        Evidence evidence = restart(bed, node);
        bed.nodes().kill(List.of(node));
        return evidence;
    }

    /** Kills and starts a node, and returns at a random moment after it has begun to rebuild its store. */
    static Evidence restart(Testbed bed, String node) throws IOException {
        bed.nodes().kill(List.of(node));
        Path marker = Files.writeString(bed.nodes().data(node).resolve("store/marker"), "");
        bed.nodes().start(node);
        Await.until(Duration.ofMinutes(2), () -> !Files.exists(marker), node + " has not begun to recover");
        bed.linger(0, 400);
        MemberView view = bed.cluster().view(node);
        return new Evidence(!view.ready(), node + " was " + (view.ready() ? "ready" : "not ready: " + view.notReady()));
    }
}
