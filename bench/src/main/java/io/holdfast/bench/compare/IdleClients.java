// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.compare;

import io.holdfast.bench.fleet.SimulatedFleet;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Clients of one cluster that make no calls. */
final class IdleClients {
    /** Clients of one process. Each has several file descriptors and threads. */
    private static final int PER_PROCESS = 2_500;

    private static final int SIMULATED_PER_PROCESS = 10_000;

    final Deployment cluster;
    private final Map<DriverProcess, Integer> counts = new LinkedHashMap<>();
    private final boolean isSimulated;

    IdleClients(Deployment cluster, boolean isSimulated) {
        this.isSimulated = isSimulated;
        this.cluster = cluster;
    }

    /** Replaces all clients. If they are simulated, at most that many of them may open a second connection. */
    void connect(int count, int secondConnections) throws IOException {
        kill();
        int most = isSimulated ? SIMULATED_PER_PROCESS : PER_PROCESS;
        for (int left = count; left > 0; left -= most) {
            int unassigned = Math.max(0, secondConnections - (count - left));
            counts.put(new DriverProcess(driver(unassigned), cluster.layout), Math.min(left, most));
        }
        request("connect");
    }

    private ProcessBuilder driver(int secondConnections) {
        // The simulation would optimize its paths of a failover while the nodes need the processors.
        return isSimulated
                ? cluster.product.java(
                        "-XX:TieredStopAtLevel=1",
                        SimulatedFleet.class.getName(),
                        cluster.layout.clientAddresses(),
                        Integer.toString(secondConnections))
                : cluster.product.driver(cluster.layout);
    }

    /** Sends a request about all its clients to each process, and returns the words of the replies. */
    List<String> request(String verb) throws IOException {
        List<String> words = new ArrayList<>();
        for (var each : counts.entrySet()) {
            words.addAll(
                    List.of(each.getKey().request(verb + " " + each.getValue()).split(" ")));
        }
        return words;
    }

    /** Returns the counters of the nodes, followed by those of the client processes. */
    Usage usage() throws IOException {
        return Usage.read(Stream.concat(
                        IntStream.range(0, cluster.product.nodes).mapToObj(cluster::pid),
                        counts.keySet().stream().map(each -> each.process.pid()))
                .toList());
    }

    void kill() {
        counts.keySet().forEach(DriverProcess::close);
        counts.clear();
    }
}
