// SPDX-License-Identifier: Apache-2.0
package io.holdfast.testing;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.HoldfastClientBuilder;
import io.holdfast.client.TlsOptions;
import io.holdfast.protocol.ClusterVersions;
import io.holdfast.server.config.ClusterConfig;
import io.holdfast.server.config.MemberConfig;
import io.holdfast.server.node.LocalNodes;
import io.holdfast.server.node.NodeStartException;
import io.holdfast.server.node.Polling;
import io.holdfast.server.remote.AdminLogin;
import io.holdfast.server.remote.ClusterConnection;
import io.holdfast.server.remote.CommandFailedException;
import io.holdfast.server.remote.TrialAccess;
import io.holdfast.server.tls.TrialCertificates;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A real Holdfast cluster for JUnit tests: one or three nodes in this JVM, on free ports of the loopback interface,
 * with their data in a temporary folder.
 *
 * <pre>{@code
 * @Test
 * void twoWorkersNeverBillTheSameCustomer() {
 *     try (HoldfastTestCluster cluster = HoldfastTestCluster.start(3);
 *             HoldfastClient first = cluster.connect();
 *             HoldfastClient second = cluster.connect()) {
 *         LockHandle held = first.lock("billing/7").acquire();
 *         assertThat(second.lock("billing/7").tryLock()).isFalse();
 *
 *         cluster.stopNode(cluster.leader()); // the lock is not affected
 *         assertThat(second.lock("billing/7").tryLock()).isFalse();
 *
 *         held.release();
 *         assertThat(second.lock("billing/7").tryLock()).isTrue();
 *         cluster.requireEqualStates();
 *     }
 * }
 * }</pre>
 *
 * <p>With JUnit 5 or later, {@link HoldfastExtension} starts and closes a cluster for a test class. A cluster takes a
 * second or two to start, so share it, and use different names for the objects of each test.
 *
 * <p>Nodes have numbers from 1 to {@link #size}; messages call them {@code n1}, {@code n2} … They run the real server,
 * including Raft, RocksDB and disk syncs, with its default configuration except for longer session times. Only the
 * process is shared:
 *
 * <ul>
 *   <li>A node can be {@linkplain #stopNode stopped} in order, but not killed.
 *   <li>A pause of the JVM affects all nodes and clients.
 *   <li>A node that stops by itself does not end the JVM. The next call, at the latest {@link #close}, throws a {@link
 *       TestClusterException} with the reason.
 * </ul>
 *
 * <p>The nodes log to SLF4J. Set {@code org.apache.ratis} and {@code io.grpc} to WARN, because they log a lot.
 *
 * <p>Thread-safe, except for stopping and restarting nodes.
 */
public final class HoldfastTestCluster implements AutoCloseable {
    private static final int ATTEMPTS = 5;
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final ClusterFolder folder;
    private final ClusterConfig config;
    private final List<String> names;
    private final LocalNodes nodes = new LocalNodes();
    private final ClusterConnection admin;
    private final StateComparison hashes;
    private final List<HoldfastClient> clients = new ArrayList<>();
    private boolean closed;

    private HoldfastTestCluster(ClusterFolder folder, ClusterConfig config) {
        this.folder = folder;
        this.config = config;
        this.names = config.members().stream().map(MemberConfig::name).toList();
        this.admin =
                ClusterConnection.to(config, isSecure() ? TrialAccess.login(certificates(), "root") : AdminLogin.NONE);
        this.hashes = new StateComparison(admin);
    }

    private boolean isSecure() {
        return !config.security().tls().isEmpty();
    }

    private TrialCertificates certificates() {
        return TestConfig.certificates(folder.path());
    }

    /** Returns the connections to the Admin services, as root. */
    ClusterConnection admin() {
        return admin;
    }

    /** Starts one node, and waits until it serves. */
    public static HoldfastTestCluster start() {
        return builder().start();
    }

    /**
     * Starts a cluster, and waits until it serves.
     *
     * @param nodes 1 or 3
     * @throws TestClusterException if it does not start; the message says why
     */
    public static HoldfastTestCluster start(int nodes) {
        return builder().nodes(nodes).start();
    }

    /** Returns a builder for a cluster with other settings than the defaults. */
    public static HoldfastTestClusterBuilder builder() {
        return new HoldfastTestClusterBuilder();
    }

    static HoldfastTestCluster start(int size, Duration ttl, Duration grace, @Nullable Path named, boolean isSecure) {
        ClusterFolder folder = ClusterFolder.make(named);
        for (int attempt = 1; ; attempt++) {
            HoldfastTestCluster cluster =
                    new HoldfastTestCluster(folder, TestConfig.make(size, ttl, grace, folder.path(), isSecure));
            try {
                cluster.startNodes();
                return cluster;
            } catch (NodeStartException | TestClusterException | CommandFailedException e) {
                boolean another = attempt < ATTEMPTS && cluster.mayHaveLostPort(e);
                cluster.hashes.close();
                cluster.nodes.close();
                folder.empty();
                if (!another) {
                    folder.release();
                    throw new TestClusterException("The test cluster does not start: " + e.getMessage(), e);
                }
            }
        }
    }

    private void startNodes() throws NodeStartException {
        for (String name : names) {
            startNode(name);
        }
        awaitReady(names);
        // If a node has answered late while the cluster formed, the version rises only with the next poll.
        await(
                () -> nodes.serving().stream()
                        .map(nodes::node)
                        .anyMatch(node -> node != null && node.clusterVersion() == ClusterVersions.LATEST),
                "The test cluster has not reached its version: ");
        if (isSecure()) {
            TrialAccess.enable(admin);
        }
    }

    private void startNode(String name) throws NodeStartException {
        nodes.startGuest(config.forNode(name));
    }

    /**
     * Returns whether the start may have failed because another process took a port. Then it is repeated with other
     * ports.
     */
    private boolean mayHaveLostPort(Exception failure) {
        return failure instanceof NodeStartException
                || names.stream().anyMatch(name -> nodes.failure(name).isPresent());
    }

    // ---- clients --------------------------------------------------------------------------------

    /** Returns the number of nodes, including stopped ones. */
    public int size() {
        return names.size();
    }

    /** Returns the addresses of all nodes, for {@link HoldfastClient#connect(String)}. */
    public String connectString() {
        return config.members().stream()
                .map(member -> member.client().toString())
                .collect(Collectors.joining(","));
    }

    /** Returns a new client with the cluster's TTL. It is closed with the cluster at the latest. */
    public HoldfastClient connect() {
        return connect(builder -> {});
    }

    /**
     * Returns a new client with other settings than the defaults. It is closed with the cluster at the latest.
     *
     * @param customizer changes a builder that has the addresses, as in {@code b -> b.clientName("billing")}
     */
    public HoldfastClient connect(Consumer<HoldfastClientBuilder> customizer) {
        check();
        HoldfastClientBuilder builder =
                HoldfastClient.builder().addresses(connectString()).ttl(Duration.ZERO);
        if (isSecure()) {
            TrialCertificates files = certificates();
            builder.tls(TlsOptions.trusting(files.ca())
                    .withCertificate(files.certificate(TrialAccess.USER), files.key(TrialAccess.USER)));
        }
        customizer.accept(builder);
        HoldfastClient client = builder.connect();
        synchronized (clients) {
            clients.add(client);
        }
        return client;
    }

    // ---- nodes ----------------------------------------------------------------------------------

    /** Returns the number of the node that leads and serves. Waits while there is none. */
    public int leader() {
        AtomicReference<List<String>> serving = new AtomicReference<>(List.of());
        await(() -> serving.updateAndGet(before -> nodes.serving()).size() == 1, "There is no leader: ");
        return names.indexOf(Objects.requireNonNull(serving.get()).get(0)) + 1;
    }

    /** Returns the URL of a node's console, health and metrics, without a path. */
    public URI console(int node) {
        return URI.create(config.security().url(config.requireMember(name(node)).http()));
    }

    /** Returns whether the node runs, which means that it was not stopped. */
    public boolean isRunning(int node) {
        check();
        return nodes.node(name(node)) != null;
    }

    /**
     * Stops a node, as an operator does: it transfers its leadership, closes the connections of its clients, and keeps
     * its data. Has no effect if the node is stopped already.
     */
    public void stopNode(int node) {
        check();
        nodes.stop(name(node));
        check();
    }

    /**
     * Starts a stopped node again, with its data and its ports, and waits until it has caught up. If too few other
     * nodes run to elect a leader, it does not wait. Has no effect if the node runs.
     *
     * @throws TestClusterException if it does not start
     */
    public void restartNode(int node) {
        check();
        String restarted = name(node);
        if (nodes.node(restarted) != null) {
            return;
        }
        try {
            startNode(restarted);
        } catch (NodeStartException e) {
            throw new TestClusterException("The node " + restarted + " does not start: " + e.getMessage(), e);
        }
        if (hasMajority()) {
            awaitReady(List.of(restarted));
        }
        check();
    }

    /** Returns whether enough nodes run to elect a leader. */
    boolean hasMajority() {
        return nodes.running().size() > size() / 2;
    }

    /** Returns the folder with the nodes' data. */
    public Path folder() {
        return folder.path();
    }

    /**
     * Compares the states of all running nodes at the same log index, byte for byte. A majority must run.
     *
     * @return the SHA-256 of the state, in hexadecimal digits
     * @throws AssertionError if the states differ; the message contains all hashes
     * @throws TestClusterException if a node cannot compute its hash
     */
    public String requireEqualStates() {
        check();
        String common = hashes.requireEqual(nodes.running());
        check();
        return common;
    }

    // ---- closing  --------------------------------------------------------------------------------

    /**
     * Closes the clients that are still open, stops all nodes, and removes the temporary folder. Idempotent.
     *
     * @throws TestClusterException if a node had stopped itself
     */
    @Override
    public void close() {
        synchronized (clients) {
            if (closed) {
                return;
            }
            closed = true;
            clients.forEach(HoldfastClient::close);
        }
        hashes.close();
        nodes.close();
        folder.release();
        requireNoFault();
    }

    private String name(int number) {
        return names.get(Objects.checkIndex(number - 1, names.size()));
    }

    private void awaitReady(List<String> starting) {
        await(
                () -> starting.stream().map(nodes::notReady).allMatch(String::isEmpty)
                        && !nodes.serving().isEmpty(),
                "The test cluster is not ready: ");
    }

    private void await(BooleanSupplier condition, String otherwise) {
        boolean holds = Polling.within(PATIENCE, () -> {
            check();
            return condition.getAsBoolean();
        });
        if (!holds) {
            String interrupted = Thread.currentThread().isInterrupted() ? "Interrupted. " : "";
            throw new TestClusterException(interrupted + otherwise + nodes, null);
        }
    }

    private void check() {
        synchronized (clients) {
            if (closed) {
                throw new IllegalStateException("This test cluster is closed. Start another one.");
            }
        }
        requireNoFault();
    }

    private void requireNoFault() {
        for (String name : names) {
            nodes.failure(name).ifPresent(fault -> {
                throw new TestClusterException(
                        "The node " + name + " stopped itself: " + fault.reason() + ".", fault.cause());
            });
        }
    }

    @Override
    public String toString() {
        return "HoldfastTestCluster[" + size() + " nodes, " + connectString() + "]";
    }
}
