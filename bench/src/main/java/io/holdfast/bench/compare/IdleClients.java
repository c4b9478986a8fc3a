// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.compare;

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

    final Deployment cluster;
    private final Map<DriverProcess, Integer> counts = new LinkedHashMap<>();

    IdleClients(Deployment cluster) {
        this.cluster = cluster;
    }

    /** Replaces all clients. */
    void connect(int count) throws IOException {
        kill();
        for (int left = count; left > 0; left -= PER_PROCESS) {
            counts.put(new DriverProcess(cluster.product, cluster.layout), Math.min(left, PER_PROCESS));
        }
        request("connect");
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
