// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.testbed;

import io.holdfast.chaos.checker.LivenessChecker;
import io.holdfast.chaos.cluster.Await;
import io.holdfast.chaos.cluster.ProcessCluster;
import io.holdfast.chaos.history.Recorder;
import io.holdfast.chaos.history.RunKeys;
import io.holdfast.chaos.network.ProxyNetwork;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Nodes of a run. It tracks the nodes that faults have killed or paused, so that it can restore them. One thread uses
 * it.
 */
public final class Nodes implements AutoCloseable {

    private final ProcessCluster cluster;
    private final ProxyNetwork network;
    private final Recorder recorder;
    private final LeaderWatch leaders;
    private final Set<String> down = new TreeSet<>();
    private final Set<String> paused = new TreeSet<>();

    public Nodes(ProcessCluster cluster, ProxyNetwork network, Recorder recorder) {
        this.cluster = cluster;
        this.network = network;
        this.recorder = recorder;
        this.leaders = new LeaderWatch(cluster, recorder);
    }

    public ProcessCluster cluster() {
        return cluster;
    }

    public List<String> all() {
        return cluster.nodes();
    }

    /** Returns all nodes except one. */
    public List<String> except(String node) {
        return all().stream().filter(other -> !other.equals(node)).toList();
    }

    /** Returns the leader. Waits while there is none. */
    public String leader() {
        String leader = cluster.leader();
        leaders.observe(cluster.status(leader));
        return leader;
    }

    /** Returns the latest term in which a node has served. */
    public long term() {
        return leaders.term();
    }

    /** Waits until a node serves in a later term than this one, and returns that term. */
    public long awaitTermAfter(long term) {
        Await.until(
                LivenessChecker.BOUND, () -> term() > term, "the majority has not replaced the leader of term " + term);
        return term();
    }

    /** Returns the data folder of a node. */
    public Path data(String node) {
        return cluster.config().requireMember(node).data();
    }

    /** Returns the number of lines in the output of a node that contain the text. */
    public long logged(String node, String text) throws IOException {
        try (Stream<String> lines = Files.lines(cluster.log(node), StandardCharsets.ISO_8859_1)) {
            return lines.filter(line -> line.contains(text)).count();
        }
    }

    /** Kills nodes with SIGKILL at the same moment. */
    public void kill(List<String> nodes) {
        recordExits();
        nodes.forEach(this::markDown);
        cluster.kill9(nodes);
    }

    /** Stops a node with SIGTERM, and returns its exit code. */
    public int terminate(String node) {
        int code = cluster.terminate(node);
        markDown(node);
        return code;
    }

    /** Waits for the exit of a node that has a reason to stop. Kills it, and returns false, if it continues. */
    public boolean awaitExit(String node, Duration patience) {
        boolean hasEnded =
                Await.within(patience, () -> !cluster.endedByThemselves().isEmpty());
        markDown(node);
        cluster.kill9(node);
        return hasEnded;
    }

    private void markDown(String node) {
        down.add(node);
        network.setRunning(node, false);
    }

    /** Starts a node that is down, without waiting for it. */
    public void start(String node) {
        down.remove(node);
        cluster.restart(node);
        network.setRunning(node, true);
    }

    /** Suspends nodes with SIGSTOP. */
    public void pause(List<String> nodes) {
        paused.addAll(nodes);
        nodes.forEach(cluster::stop);
    }

    /** Resumes the paused nodes, and starts those that are down. */
    void restore() {
        paused.forEach(cluster::cont);
        paused.clear();
        List.copyOf(down).forEach(this::start);
    }

    /** Records an error for each node that has ended by itself. */
    public void recordExits() {
        cluster.endedByThemselves().forEach(text -> recorder.note(RunKeys.ERROR, "node", text));
    }

    /** Records the hashes of all nodes at one log index. */
    public void recordHashes() {
        recordHashes(LivenessChecker.BOUND);
    }

    /** Records the hashes of a state that may need this time for them. */
    public void recordHashes(Duration patience) {
        cluster.admin()
                .hashes(patience)
                .forEach((node, hash) -> recorder.note(
                        RunKeys.HASH,
                        node,
                        hash.getRows() + " rows "
                                + HexFormat.of().formatHex(hash.getSha256().toByteArray()),
                        hash.getIndex()));
    }

    @Override
    public void close() {
        leaders.close();
        cluster.close();
    }
}
