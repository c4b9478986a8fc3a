// SPDX-License-Identifier: Apache-2.0
package io.holdfast.testing;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.HoldfastClientBuilder;
import io.holdfast.client.TlsOptions;
import io.holdfast.server.config.ClusterConfig;
import io.holdfast.server.node.NodeStartException;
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
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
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
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(60);
    private static final long POLL_MILLIS = 20;

    private final ClusterFolder folder;
    private final ClusterConfig config;
    private final List<TestNode> nodes;
    private final ClusterConnection admin;
    private final StateComparison hashes;
    private final List<HoldfastClient> clients = new ArrayList<>();
    private boolean closed;

    private HoldfastTestCluster(ClusterFolder folder, ClusterConfig config) {
        this.folder = folder;
        this.config = config;
        this.nodes = config.members().stream()
                .map(member -> new TestNode(config.forNode(member.name())))
                .toList();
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
                cluster.stopNodes();
                folder.empty();
                if (!another) {
                    folder.release();
                    throw new TestClusterException("The test cluster does not start: " + e.getMessage(), e);
                }
            }
        }
    }

    private void startNodes() throws NodeStartException {
        for (TestNode node : nodes) {
            node.start();
        }
        awaitReady(nodes);
        if (isSecure()) {
            TrialAccess.enable(admin);
        }
    }

    /**
     * Returns whether the start may have failed because another process took a port. Then it is repeated with other
     * ports.
     */
    private boolean mayHaveLostPort(Exception failure) {
        return failure instanceof NodeStartException || nodes.stream().anyMatch(node -> node.fault() != null);
    }

    // ---- clients --------------------------------------------------------------------------------

    /** Returns the number of nodes, including stopped ones. */
    public int size() {
        return nodes.size();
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
        List<Integer> leaders = new ArrayList<>();
        await(
                () -> {
                    leaders.clear();
                    leaders.addAll(serving());
                    return leaders.size() == 1;
                },
                () -> "There is no leader: " + complaints());
        return leaders.get(0);
    }

    /** Returns the URL of a node's console, health and metrics, without a path. */
    public URI console(int node) {
        return URI.create(
                config.security().url(config.requireMember(node(node).name()).http()));
    }

    /** Returns whether the node runs, which means that it was not stopped. */
    public boolean isRunning(int node) {
        check();
        return node(node).isRunning();
    }

    /**
     * Stops a node, as an operator does: it transfers its leadership, closes the connections of its clients, and keeps
     * its data. Has no effect if the node is stopped already.
     */
    public void stopNode(int node) {
        check();
        node(node).stop();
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
        TestNode restarted = node(node);
        if (restarted.isRunning()) {
            return;
        }
        try {
            restarted.start();
        } catch (NodeStartException e) {
            throw new TestClusterException("The node " + restarted.name() + " does not start: " + e.getMessage(), e);
        }
        if (hasMajority()) {
            awaitReady(List.of(restarted));
        }
        check();
    }

    /** Returns whether enough nodes run to elect a leader. */
    boolean hasMajority() {
        return nodes.stream().filter(TestNode::isRunning).count() > nodes.size() / 2;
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
        String common = hashes.requireEqual(
                nodes.stream().filter(TestNode::isRunning).map(TestNode::name).toList());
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
        stopNodes();
        folder.release();
        requireNoFault();
    }

    /**
     * Stops all nodes at the same time. One after the other, each would try to transfer its leadership to a remaining
     * node.
     */
    private void stopNodes() {
        List<Thread> stopping = nodes.stream()
                .map(node -> new Thread(node::stop, "stopping-" + node.name()))
                .toList();
        stopping.forEach(Thread::start);
        boolean interrupted = false;
        for (Thread thread : stopping) {
            while (thread.isAlive()) {
                try {
                    thread.join();
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private TestNode node(int number) {
        return nodes.get(Objects.checkIndex(number - 1, nodes.size()));
    }

    private List<Integer> serving() {
        List<Integer> serving = new ArrayList<>();
        for (int number = 1; number <= nodes.size(); number++) {
            if (node(number).isServing()) {
                serving.add(number);
            }
        }
        return serving;
    }

    private void awaitReady(List<TestNode> starting) {
        await(
                () -> starting.stream().allMatch(node -> node.notReady().isEmpty())
                        && !serving().isEmpty(),
                () -> "The test cluster is not ready: " + complaints());
    }

    private String complaints() {
        return nodes.stream()
                .map(node -> node.name() + " is "
                        + (node.notReady().isEmpty() ? "ready" : "not ready (" + node.notReady() + ")"))
                .collect(Collectors.joining(", "));
    }

    private void await(BooleanSupplier condition, Supplier<String> otherwise) {
        long deadline = System.nanoTime() + PATIENCE_NANOS;
        check();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadline >= 0) {
                throw new TestClusterException(otherwise.get(), null);
            }
            try {
                TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new TestClusterException("Interrupted. " + otherwise.get(), e);
            }
            check();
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
        for (TestNode node : nodes) {
            TestClusterException fault = node.fault();
            if (fault != null) {
                throw new TestClusterException(String.valueOf(fault.getMessage()), fault);
            }
        }
    }

    @Override
    public String toString() {
        return "HoldfastTestCluster[" + nodes.size() + " nodes, " + connectString() + "]";
    }
}
