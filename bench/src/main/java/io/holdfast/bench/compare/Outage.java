// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.compare;

import io.holdfast.bench.driver.Operation;
import java.io.IOException;
import java.util.Locale;
import java.util.UUID;

/** Fault whose duration is measured, on a cluster without other load. */
enum Outage {
    /** Time from the kill of the leader until a later put is acknowledged. */
    KILL,
    /** The same for a leader that is suspended. */
    FREEZE,
    /** Time from the start of a killed follower until it is ready. */
    RESTART,
    /** Time from the kill of a client until another one has its lock. */
    HOLDER,
    /** Time from the kill of the client that leads an election until another one is elected. */
    ELECTED;

    boolean appliesTo(Product product) {
        return switch (this) {
            case KILL, FREEZE, RESTART -> product.hasFailover();
            case HOLDER -> product.supports(Operation.LOCK);
            case ELECTED -> product.supports(Operation.HANDOVER);
        };
    }

    /** Injects the fault, and returns its milliseconds. The cluster is whole again afterwards. */
    double measure(Deployment cluster) throws IOException, InterruptedException {
        return switch (this) {
            case KILL, FREEZE -> failover(cluster);
            case RESTART -> restart(cluster);
            case HOLDER -> takeOver(cluster, "hold");
            case ELECTED -> takeOver(cluster, "lead");
        };
    }

    private double failover(Deployment cluster) throws IOException, InterruptedException {
        int leader = cluster.leader();
        cluster.signal(leader, this == KILL ? "KILL" : "STOP");
        double millis = timed(cluster, "recover");
        cluster.kill(leader);
        cluster.start();
        return millis;
    }

    private static double restart(Deployment cluster) throws IOException, InterruptedException {
        cluster.kill((cluster.leader() + 1) % cluster.product.nodes);
        long began = System.nanoTime();
        cluster.start();
        return (System.nanoTime() - began) / 1e6;
    }

    private static double takeOver(Deployment cluster, String request) throws IOException {
        String hold = request + " " + UUID.randomUUID();
        try (DriverProcess holder = new DriverProcess(cluster.product, cluster.layout)) {
            holder.request(hold);
        }
        return timed(cluster, hold);
    }

    private static double timed(Deployment cluster, String request) throws IOException {
        long began = System.nanoTime();
        cluster.client().request(request);
        return (System.nanoTime() - began) / 1e6;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
