// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.cluster;

import io.holdfast.protocol.v1.AddMemberRequest;
import io.holdfast.protocol.v1.MemberChanged;
import io.holdfast.protocol.v1.MemberReplaced;
import io.holdfast.protocol.v1.NodeStatus;
import io.holdfast.protocol.v1.RemoveMemberRequest;
import io.holdfast.protocol.v1.ReplaceMemberRequest;
import io.holdfast.protocol.v1.StateHash;
import io.holdfast.protocol.v1.StatusRequest;
import io.holdfast.protocol.v1.TakeSnapshotRequest;
import io.holdfast.server.config.AdvertisedAddresses;
import io.holdfast.server.config.ClusterConfig;
import io.holdfast.server.config.MemberConfig;
import io.holdfast.server.remote.AdminLogin;
import io.holdfast.server.remote.ClusterConnection;
import io.holdfast.server.remote.CommandFailedException;
import io.holdfast.server.remote.MemberView;
import io.holdfast.server.remote.TrialAccess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/**
 * A cluster of node processes on this machine, with its own folder and ports.
 *
 * <pre>{@code
 * try (ProcessCluster cluster = ProcessCluster.start(3)) {
 *     String leader = cluster.leader();
 *     cluster.kill9(leader);
 *     cluster.restart(leader);
 *     cluster.awaitReady(leader);
 *     cluster.requireEqualHashes();
 * }
 * }</pre>
 *
 * <p>Closing it kills all its processes, those of its clients too, and removes the folder; {@link #keepFolder} leaves
 * it, for somebody who wants to read the logs. One thread uses it.
 *
 * <p>The file is long because each fault of a node is one short method on the same set of processes.
 */
public final class ProcessCluster implements AutoCloseable {
    /**
     * Maximum time until a node is ready. On a busy machine with few cores, it applies the log with code that is not
     * compiled yet.
     */
    private static final Duration READY_PATIENCE = Duration.ofMinutes(3);

    private static final Duration LEADER_PATIENCE = Duration.ofSeconds(30);
    private static final Duration STATUS_PATIENCE = Duration.ofSeconds(5);
    private static final Duration LONG_PATIENCE = Duration.ofMinutes(2);

    private final Path folder;
    private final ClusterConfig config;
    private final ClusterConnection admin;
    private final Map<String, ServerProcess> nodes = new LinkedHashMap<>();
    private final List<ClientProcess> clients = new ArrayList<>();
    private boolean keepFolder;

    private ProcessCluster(Path folder, ClusterConfig config, ClusterPlan plan) {
        this.folder = folder;
        this.config = config;
        this.admin = ClusterConnection.to(
                config,
                MemberConfig::client,
                plan.isSecure() ? TrialAccess.login(ConfigFile.certificates(folder), "root") : AdminLogin.NONE);
        ClusterClients.use(plan.isSecure() ? Optional.of(ConfigFile.certificates(folder)) : Optional.empty());
        Iterator<NodeHost> hosts = plan.hosts().iterator();
        for (MemberConfig member : config.members()) {
            nodes.put(member.name(), new ServerProcess(config.file(), plan, member, hosts.next()));
        }
    }

    /** Starts nodes with the default configuration, and waits until the cluster serves. */
    public static ProcessCluster start(int nodes) {
        return start(ClusterPlan.of(nodes));
    }

    /** Starts the nodes {@code n1}, {@code n2} …, and waits until the cluster serves. */
    public static ProcessCluster start(ClusterPlan plan) {
        return start(plan, (config, member) -> member.advertised());
    }

    /** Starts nodes that advertise the addresses which the function returns. */
    public static ProcessCluster start(
            ClusterPlan plan, BiFunction<ClusterConfig, MemberConfig, AdvertisedAddresses> advertised) {
        ProcessCluster cluster = prepare(plan, advertised);
        try {
            cluster.nodes.values().forEach(ServerProcess::start);
            cluster.awaitAllReady();
            if (plan.isSecure()) {
                TrialAccess.enable(cluster.admin);
            }
            return cluster;
        } catch (RuntimeException | Error e) {
            cluster.keepFolder(true);
            cluster.close();
            throw e;
        }
    }

    /** Writes the configuration of a cluster, but starts no node. */
    public static ProcessCluster prepare(ClusterPlan plan) {
        return prepare(plan, (config, member) -> member.advertised());
    }

    private static ProcessCluster prepare(
            ClusterPlan plan, BiFunction<ClusterConfig, MemberConfig, AdvertisedAddresses> advertised) {
        try {
            Path folder = Files.createTempDirectory("holdfast-cluster-");
            Path file = folder.resolve("holdfast.yaml");
            ClusterConfig direct = ConfigFile.write(file, ConfigFile.members(plan.hosts(), folder), plan.settings());
            List<MemberConfig> members = direct.members().stream()
                    .map(each -> new MemberConfig(
                            each.name(),
                            each.client(),
                            each.raft(),
                            each.http(),
                            each.data(),
                            advertised.apply(direct, each)))
                    .toList();
            String tls = plan.isSecure() ? ConfigFile.createCertificates(folder, members) : "";
            return new ProcessCluster(folder, ConfigFile.write(file, members, plan.settings() + tls), plan);
        } catch (IOException e) {
            throw new ClusterFaultException("cannot prepare a cluster's folder: " + e.getMessage(), e);
        }
    }

    // ---- status  -------------------------------------------------------------------------------

    public List<String> nodes() {
        return List.copyOf(nodes.keySet());
    }

    /** Returns the addresses for {@code HoldfastClient.connect}. */
    public String addresses() {
        return config.members().stream()
                .map(member -> member.advertised().client().toString())
                .collect(Collectors.joining(","));
    }

    public Path folder() {
        return folder;
    }

    /** Returns the log file of the node's processes. */
    public Path log(String node) {
        return node(node).output();
    }

    public ClusterConfig config() {
        return config;
    }

    public ClusterConnection admin() {
        return admin;
    }

    public NodeStatus status(String node) {
        return admin.member(node).call(STATUS_PATIENCE, stub -> stub.status(StatusRequest.getDefaultInstance()));
    }

    /** Returns the node that leads and serves. Waits while there is none. */
    public String leader() {
        try {
            return admin.leader(LEADER_PATIENCE).name();
        } catch (CommandFailedException e) {
            nodes.values().forEach(ServerProcess::requireAlive);
            throw new ClusterFaultException(e.getMessage() + "; logs in " + folder, e);
        }
    }

    /** Returns a node that runs and does not lead. */
    public String follower() {
        String leader = leader();
        return nodes.entrySet().stream()
                .filter(entry ->
                        !entry.getKey().equals(leader) && !entry.getValue().isDown())
                .map(Map.Entry::getKey)
                .findFirst()
                .orElseThrow(() -> new ClusterFaultException("no node but the leader runs"));
    }

    /** Returns the nodes whose process has ended by itself, each with the end of its log; empty if there are none. */
    public List<String> endedByThemselves() {
        return nodes.values().stream()
                .filter(ServerProcess::hasEndedByItself)
                .map(node -> node.member().name() + " " + node.condition() + "; its log ends with\n" + node.lastLines())
                .toList();
    }

    /** Returns the condition of every node on one line, for messages. */
    public String condition() {
        return admin.views().stream()
                .map(view -> view.name() + " " + node(view.name()).condition() + " ("
                        + (view.ready() ? "ready" : view.notReady()) + ")")
                .collect(Collectors.joining(", "));
    }

    // ---- faults             --------------------------------------------------------------------

    /** Kills the node with SIGKILL. */
    public void kill9(String node) {
        node(node).kill9();
    }

    /** Kills these nodes with SIGKILL at the same moment. */
    public void kill9(List<String> names) {
        names.forEach(name -> node(name).beginKill9());
        names.forEach(this::kill9);
    }

    /** Kills all running nodes with SIGKILL at the same moment. */
    public void kill9All() {
        kill9(nodes().stream().filter(name -> !node(name).isDown()).toList());
    }

    /** Makes all running nodes write their stacks into their logs. */
    public void dumpThreads() {
        nodes.values().stream()
                .filter(node -> !node.isDown() && !node.hasEndedByItself())
                .forEach(ServerProcess::dumpThreads);
    }

    /** Stops the node with SIGTERM, waits until it has ended, and returns its exit code. */
    public int terminate(String node) {
        return node(node).terminate();
    }

    /** Suspends the node with SIGSTOP. */
    public void stop(String node) {
        node(node).signal("STOP");
    }

    /** Resumes the node with SIGCONT. */
    public void cont(String node) {
        node(node).signal("CONT");
    }

    /** Starts a node that is down, without waiting; see {@link #awaitReady}. */
    public void restart(String node) {
        node(node).start();
    }

    /** Starts all nodes that are down. */
    public void restartAll() {
        nodes.values().stream().filter(ServerProcess::isDown).forEach(ServerProcess::start);
    }

    /** Removes the data of a node that is down. */
    public void wipe(String node) {
        node(node).wipe();
    }

    /** Replaces a member whose data was wiped and that runs again, as an operator does. */
    public MemberReplaced replaceMember(String node) {
        ReplaceMemberRequest request =
                ReplaceMemberRequest.newBuilder().setNode(node).build();
        return admin.leader(LEADER_PATIENCE).call(LONG_PATIENCE, stub -> stub.replaceMember(request));
    }

    /** Removes a member that does not lead. */
    public MemberChanged removeMember(String node) {
        RemoveMemberRequest request =
                RemoveMemberRequest.newBuilder().setNode(node).build();
        return admin.leader(LEADER_PATIENCE).call(LONG_PATIENCE, stub -> stub.removeMember(request));
    }

    /** Adds a node that was started with an empty data folder. Waits until it responds. */
    public MemberChanged addMember(String node) {
        Await.until(LONG_PATIENCE, () -> view(node).status().isPresent(), node + " has not started");
        AddMemberRequest request = AddMemberRequest.newBuilder()
                .setNode(node)
                .setAddress(config.requireMember(node).advertised().client().toString())
                .build();
        return admin.leader(LEADER_PATIENCE).call(LONG_PATIENCE, stub -> stub.addMember(request));
    }

    /** Takes a snapshot on the node, and returns its log index. */
    public long snapshot(String node) {
        return admin.member(node)
                .call(LONG_PATIENCE, stub -> stub.takeSnapshot(TakeSnapshotRequest.getDefaultInstance()))
                .getIndex();
    }

    // ---- waiting and checking -------------------------------------------------------------------

    /** Waits until the node is a member, has caught up, and knows a leader. */
    public void awaitReady(String node) {
        awaitReady(List.of(node));
    }

    /** Waits until all nodes are ready and one of them serves. */
    public void awaitAllReady() {
        awaitReady(nodes());
        leader();
    }

    private void awaitReady(List<String> names) {
        Await.answer(
                READY_PATIENCE,
                () -> {
                    nodes.values().forEach(ServerProcess::requireAlive);
                    return notReady(names).isEmpty() ? Optional.of(true) : Optional.empty();
                },
                () -> "not ready: " + notReady(names) + "; logs in " + folder);
    }

    private String notReady(List<String> names) {
        return admin.views().stream()
                .filter(view -> names.contains(view.name()) && !view.ready())
                .map(view -> view.name() + ": " + view.notReady())
                .collect(Collectors.joining("; "));
    }

    /**
     * Waits until the node has applied all entries that the leader has committed by now, and returns the index of the
     * last one.
     */
    public long awaitCaughtUp(String node) {
        long goal = status(leader()).getCommittedIndex();
        return Await.answer(
                READY_PATIENCE,
                () -> view(node)
                        .status()
                        .map(NodeStatus::getAppliedIndex)
                        .filter(applied -> applied >= goal)
                        .map(applied -> goal),
                () -> node + " has not applied index " + goal + ": " + view(node));
    }

    /** Returns the status that the node reports, or the reason why it does not answer. */
    public MemberView view(String node) {
        return admin.views().stream()
                .filter(view -> view.name().equals(node))
                .findFirst()
                .orElseThrow(() -> new ClusterFaultException("no such node: " + node));
    }

    /**
     * Returns the hash that the states of all nodes have at the same log index.
     *
     * @throws ClusterFaultException if they differ
     */
    public StateHash requireEqualHashes() {
        Map<String, StateHash> hashes = admin.hashes(LONG_PATIENCE);
        // Not the whole messages, because nodes of a later release may report more fields.
        if (hashes.values().stream().map(StateHash::getSha256).distinct().count() != 1) {
            String all = hashes.entrySet().stream()
                    .map(entry -> entry.getKey() + " " + entry.getValue().getRows() + " rows "
                            + HexFormat.of()
                                    .formatHex(entry.getValue().getSha256().toByteArray()))
                    .collect(Collectors.joining("; "));
            throw new ClusterFaultException("the nodes' states differ: " + all + "; data and logs in " + folder);
        }
        return hashes.values().iterator().next();
    }

    // ---- closing  -------------------------------------------------------------------------------

    void add(ClientProcess client) {
        clients.add(client);
    }

    /** Sets whether the folder is kept when the cluster is closed. */
    public void keepFolder(boolean keep) {
        keepFolder = keep;
    }

    /**
     * Kills all nodes and clients of the cluster.
     *
     * @throws ClusterFaultException if a process was left; it has been killed then
     */
    @Override
    public void close() {
        admin.close();
        clients.forEach(ClientProcess::close);
        kill9All();
        List<ProcessHandle> left = Children.withMark(folder.toString());
        left.forEach(ProcessHandle::destroyForcibly);
        if (!keepFolder) {
            ServerProcess.deleteTree(folder);
        }
        if (!left.isEmpty()) {
            throw new ClusterFaultException("processes were left behind, and are killed now: " + left);
        }
    }

    private ServerProcess node(String name) {
        ServerProcess node = nodes.get(config.requireMember(name).name());
        if (node == null) {
            throw new IllegalStateException(name);
        }
        return node;
    }
}
