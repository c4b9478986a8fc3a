// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.testbed;

import io.holdfast.chaos.cluster.Await;
import io.holdfast.chaos.cluster.ClusterClients;
import io.holdfast.chaos.cluster.ProcessCluster;
import io.holdfast.chaos.history.HistoryRecord;
import io.holdfast.chaos.history.RecordType;
import io.holdfast.chaos.history.Recorder;
import io.holdfast.chaos.history.RunKeys;
import io.holdfast.chaos.network.ProxyNetwork;
import io.holdfast.client.HoldfastClient;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;

/**
 * Everything that a fault can use. One thread uses it.
 *
 * @param ownNodes the nodes; empty if the user runs the cluster
 * @param prefix the beginning of the names of the run's objects
 * @param random the source of a fault's choices
 */
public record Testbed(
        Optional<Nodes> ownNodes,
        Clients clients,
        Equipment equipment,
        Recorder recorder,
        String prefix,
        Random random) {

    /** Returns this testbed with the choices of another seed. */
    public Testbed seeded(long seed) {
        return new Testbed(ownNodes, clients, equipment, recorder, prefix, new Random(seed));
    }

    public Nodes nodes() {
        return ownNodes.orElseThrow();
    }

    public ProcessCluster cluster() {
        return nodes().cluster();
    }

    public ProxyNetwork network() {
        return equipment.network();
    }

    /** Returns the leader, and then the followers in a random order. */
    public List<String> leaderFirst() {
        String leader = nodes().leader();
        List<String> order = new ArrayList<>(nodes().except(leader));
        Collections.shuffle(order, random);
        order.add(0, leader);
        return order;
    }

    /** Returns a random follower. */
    public String follower() {
        return leaderFirst().get(1);
    }

    /** Returns the leader in two cases of three, and otherwise a follower. */
    public String victim() {
        return victims(1).get(0);
    }

    /** Returns a majority, which includes the leader in two cases of three. */
    public List<String> majority() {
        return victims(nodes().all().size() / 2 + 1);
    }

    /** Returns the largest minority, which includes the leader in two cases of three. */
    public List<String> minority() {
        return victims(nodes().all().size() / 2);
    }

    private List<String> victims(int count) {
        int first = random.nextInt(3) == 0 ? 1 : 0;
        return leaderFirst().subList(first, first + count);
    }

    /** Lets a fault last for a random time in this range of milliseconds. */
    public void linger(int least, int most) {
        Await.pause(random.nextInt(least, most + 1));
    }

    /** Lets a fault that leaves a healthy majority last for 1 to 3 s, and then until the cluster serves. */
    public void endure() {
        linger(1_000, 3_000);
        clients.awaitService();
    }

    /**
     * Runs a part of a fault that must cost no session, and then waits until each client is served. A client may notice
     * the loss of its session only when it reaches a leader.
     */
    public <T> T keepingSessions(Supplier<T> part) {
        HistoryRecord invocation = recorder.invoke(RunKeys.HARMLESS, "harmless", List.of());
        T result = part.get();
        clients.awaitAllServed();
        recorder.complete(invocation, RecordType.OK, List.of(), "");
        return result;
    }

    /** Returns a new client in this process, whose calls are not recorded. */
    public HoldfastClient connect() {
        return ClusterClients.builder(clients.addresses())
                .hostName("chaos")
                .clientName("run")
                .connect();
    }

    /** Ends the faults of links, disks and clocks, and resumes or starts all nodes. Does not wait for them. */
    public void restore() {
        equipment.heal();
        ownNodes.ifPresent(Nodes::restore);
    }
}
