// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench;

import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.holdfast.protocol.v1.AdminGrpc;
import io.holdfast.protocol.v1.NodeStatus;
import io.holdfast.protocol.v1.StatusRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Reads the nodes' metrics of memory and disk, and the operating system's figures for their processes. */
final class NodeGauges implements AutoCloseable {
    private static final long PATIENCE_SECONDS = 10;

    private final Map<String, ManagedChannel> channels = new LinkedHashMap<>();

    NodeGauges(String addresses) {
        for (String address : addresses.split(",", -1)) {
            channels.put(
                    address,
                    NettyChannelBuilder.forTarget(address.strip())
                            .usePlaintext()
                            .build());
        }
    }

    /**
     * Current figures of one node.
     *
     * @param residentMegabytes "?" if the node is on another machine
     */
    record Reading(NodeStatus status, String residentMegabytes) {
        @Override
        public String toString() {
            return String.format(
                    Locale.ROOT,
                    "%s:%s heap %d of %d MB, rss %s MB, log %d MB, store %d MB, disk %d MB, snapshot %d, applied %d",
                    status.getNode(),
                    status.getServing() ? " leads," : "",
                    status.getHeapUsedBytes() >> 20,
                    status.getHeapMaxBytes() >> 20,
                    residentMegabytes,
                    status.getLogBytes() >> 20,
                    status.getStoreBytes() >> 20,
                    status.getDiskUsedBytes() >> 20,
                    status.getSnapshotIndex(),
                    status.getAppliedIndex());
        }
    }

    /** Returns the figures of all nodes that answer. */
    List<Reading> read() {
        List<Reading> readings = new ArrayList<>();
        channels.forEach((address, channel) -> {
            try {
                readings.add(reading(AdminGrpc.newBlockingStub(channel)
                        .withDeadlineAfter(PATIENCE_SECONDS, TimeUnit.SECONDS)
                        .status(StatusRequest.getDefaultInstance())));
            } catch (StatusRuntimeException e) {
                System.err.println(address + " does not report its status: " + e.getStatus());
            }
        });
        return readings;
    }

    private static Reading reading(NodeStatus status) {
        return new Reading(status, residentMegabytes(status.getProcessId()));
    }

    private static String residentMegabytes(long process) {
        try {
            return Files.readAllLines(Path.of("/proc", Long.toString(process), "status")).stream()
                    .filter(line -> line.startsWith("VmRSS:"))
                    .map(line -> Long.parseLong(line.replaceAll("[^0-9]", "")) / 1024)
                    .map(String::valueOf)
                    .findFirst()
                    .orElse("?");
        } catch (IOException e) {
            return "?";
        }
    }

    @Override
    public void close() {
        channels.values().forEach(ManagedChannel::shutdownNow);
    }
}
