// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.node;

import io.grpc.ServerServiceDefinition;
import io.holdfast.protocol.v1.Identity;
import io.holdfast.protocol.v1.NodeState;
import io.holdfast.server.admin.AdminService;
import io.holdfast.server.admin.CallGuard;
import io.holdfast.server.admin.MemberChanges;
import io.holdfast.server.admin.NodeOperations;
import io.holdfast.server.admin.NodeSecurity;
import io.holdfast.server.api.HttpApi;
import io.holdfast.server.config.ConfigException;
import io.holdfast.server.config.MemberConfig;
import io.holdfast.server.config.NodeConfig;
import io.holdfast.server.console.Console;
import io.holdfast.server.console.Samples;
import io.holdfast.server.discovery.ClusterBootstrap;
import io.holdfast.server.discovery.PeerDiscovery;
import io.holdfast.server.discovery.VersionAgreement;
import io.holdfast.server.gateway.Gateway;
import io.holdfast.server.gateway.admission.GatewaySecurity;
import io.holdfast.server.gateway.log.LeaderTerm;
import io.holdfast.server.gateway.stream.GatewayMetrics;
import io.holdfast.server.health.GrpcHealth;
import io.holdfast.server.health.HealthPages;
import io.holdfast.server.health.NodeMetrics;
import io.holdfast.server.housekeeping.DiskGuard;
import io.holdfast.server.housekeeping.Housekeeper;
import io.holdfast.server.housekeeping.LeaderProbe;
import io.holdfast.server.housekeeping.MemberDisks;
import io.holdfast.server.housekeeping.StallWatch;
import io.holdfast.server.housekeeping.Watchdog;
import io.holdfast.server.http.HttpPort;
import io.holdfast.server.metrics.ApplyMetrics;
import io.holdfast.server.metrics.RatisMetrics;
import io.holdfast.server.raft.ClusterIds;
import io.holdfast.server.raft.FatalErrorHandler;
import io.holdfast.server.raft.GroupMembership;
import io.holdfast.server.raft.PeerIds;
import io.holdfast.server.raft.RaftNode;
import io.holdfast.server.raft.RaftObservers;
import io.holdfast.server.watch.Watches;
import io.holdfast.statemachine.Kernel;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import org.apache.ratis.protocol.RaftPeer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Node of a cluster. Creates its parts, starts them in the order of their dependencies, and closes them. */
public final class Node implements AutoCloseable {
    // This file is long because the orders of the start and of the end must be read together.

    /** Exit code of a node that has stopped itself. */
    public static final int FATAL_EXIT_CODE = 70;

    private static final Logger LOG = LoggerFactory.getLogger(Node.class);
    private static final long TRANSFER_MILLIS = 1_500;
    private static final Duration JOINING_PATIENCE = Duration.ofMillis(1_500);

    private final NodeConfig config;
    private final FatalErrorHandler fatalErrors;
    private final DataFolder folder;
    private final PeerDiscovery peers;
    private final MembershipCheck membership;
    private final DiskGuard disk;
    private final MemberDisks memberDisks;
    private final PrometheusMeterRegistry metrics = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final GatewayMetrics gatewayMetrics = new GatewayMetrics(metrics);
    private final Samples samples = new Samples(metrics);
    private final NodeSecurity security;
    private final Gateway gateway;
    private final Watches watches;
    private final MemberChanges changes;
    private final NodeView view;
    private final NodeMetrics nodeMetrics;
    private final GrpcHealth grpcHealth = new GrpcHealth();
    private final ClientPort clients;
    private final JoiningThread joining;
    private final RaftSlot raft = new RaftSlot();
    private final CountDownLatch terminated = new CountDownLatch(1);

    private @Nullable HttpPort http;
    private @Nullable HttpApi api;
    private @Nullable Housekeeper housekeeper;
    private volatile boolean closed;
    private volatile boolean isolated;

    private Node(NodeConfig config, DataFolder folder, FatalErrorHandler fatalErrors) {
        this.config = config;
        this.folder = folder;
        this.fatalErrors = (reason, cause) -> {
            if (closed) { // parts of the node that are already closed may fail; this is no fatal error
                LOG.info("error while closing reason={}", reason, cause);
            } else {
                fatalErrors.stop(reason, cause);
            }
        };
        this.joining = new JoiningThread(config.self().name(), this::join);
        this.disk = new DiskGuard(config.disk(), folder.path(), this.fatalErrors);
        this.security = raft.security(config, metrics);
        this.peers = new PeerDiscovery(config, security.tls().client(), folder::cluster, this::members);
        this.membership = new MembershipCheck(folder, config.members().size(), peers::identities);
        this.memberDisks = new MemberDisks(config.self().name(), disk, this::pollMembers, System::nanoTime);
        this.watches = new Watches(config, new WatchedView(folder, security.policy(), raft), security.audit(), metrics);
        this.view = new NodeView(config, folder, disk, security.policy(), raft, watches::count);
        this.clients = new ClientPort(config, security, view, gatewayMetrics);
        GatewaySecurity checks = new GatewaySecurity(security.authenticator(), security.audit(), raft::nameForRights);
        this.gateway = new Gateway(config, view, gatewayMetrics, memberDisks::lowDisk, checks);
        this.changes = new MemberChanges(config, peers, gateway.leadership()::version);
        this.nodeMetrics = new NodeMetrics(config, metrics, view::notReady);
    }

    /** Starts a node. After a fatal error, it halts the process. */
    public static Node start(NodeConfig config) throws NodeStartException {
        return start(config, (reason, cause) -> {
            LOG.error("fatal error, stopping node={} reason={}", config.self().name(), reason, cause);
            Runtime.getRuntime().halt(FATAL_EXIT_CODE);
        });
    }

    /**
     * Starts a node. Its ports are open when this method returns. It becomes a member as soon as the other nodes
     * respond.
     */
    public static Node start(NodeConfig config, FatalErrorHandler fatalErrors) throws NodeStartException {
        DataFolder folder = DataFolder.open(config);
        Node node;
        try {
            node = new Node(config, folder, fatalErrors);
        } catch (ConfigException e) {
            folder.close();
            throw new NodeStartException(String.valueOf(e.getMessage()), e);
        } catch (RuntimeException | Error e) {
            folder.close();
            throw e;
        }
        try {
            node.open();
            return node;
        } catch (NodeStartException | RuntimeException | Error e) {
            node.close(Duration.ofMinutes(1));
            throw e;
        }
    }

    private void open() throws NodeStartException {
        MemberConfig self = config.self();
        try (ServerSocket probe = new ServerSocket()) {
            probe.setReuseAddress(true);
            probe.bind(self.raft().resolve());
        } catch (IOException e) {
            throw portInUse("raft", self.raft().toString(), e);
        }
        boolean joinsFirst = isAlone();
        if (joinsFirst) {
            joining.start(); // no other node needs its ports first
        }
        NodeOperations operations = new NodeOperations(config, view, gateway, changes, disk, memberDisks, security);
        List<ServerServiceDefinition> services = new ArrayList<>(grpcHealth.services());
        services.add(watches.service(CallGuard::login));
        if (!config.raft().disposable()) {
            api = new HttpApi(config, security, view, gateway, watches, metrics);
            services.add(api.service());
        }
        services.add(new AdminService(config, view, gateway, peers, changes, operations, gatewayMetrics.limits())
                .bindService());
        try {
            clients.open(gateway.service().bindService(), services);
        } catch (IOException e) {
            throw portInUse("client", self.client().toString(), e);
        }
        if (!config.raft().disposable()) {
            openHttp(self, operations);
        }
        if (!joinsFirst) {
            joining.start();
        }
    }

    private void openHttp(MemberConfig self, NodeOperations operations) throws NodeStartException {
        try {
            HealthPages pages = new HealthPages(
                    view::notReady,
                    (type, login) -> nodeMetrics.scrape(type, security.policy().get(), login.user()),
                    caller -> security.authenticator()
                            .authenticate(caller, security.policy().get()),
                    new Console(config, operations, peers, security, samples, watches::countOf));
            http = new HttpPort(
                    self.http(),
                    security.tls().http(),
                    gatewayMetrics.limits(),
                    pages,
                    clients.share(Objects.requireNonNull(api)));
        } catch (IOException e) {
            throw portInUse("http", self.http().toString(), e);
        }
        samples.start(self.name(), operations::status);
    }

    private NodeStartException portInUse(String which, String address, IOException cause) {
        return new NodeStartException(
                "the " + which + " address " + address + " of " + config.self().name() + " cannot be opened ("
                        + cause.getMessage() + "); stop the process that uses it, or configure another address",
                cause);
    }

    /** Finds the cluster and joins it. */
    private void join() {
        try {
            List<String> known = folder.peers();
            if (!known.isEmpty()) {
                String problem = membership.problem();
                if (problem.isEmpty()) {
                    joining.undisturbed(() -> startRaft(known));
                    view.found(NodeState.MEMBER);
                    recoverLog();
                } else {
                    fatalErrors.stop(problem, null);
                }
                return;
            }
            ClusterBootstrap.Decision decision = new FirstStart(
                            config, folder, view, security.policy(), peers::identities)
                    .await(version -> gateway.leadership().raiseVersion(0, version));
            joining.undisturbed(() -> startRaft(decision.peers()));
            // must be last: a leader that adds this node connects to its Raft port at once
            view.found(decision.state());
            recoverLog();
        } catch (NodeStartException e) {
            fatalErrors.stop(String.valueOf(e.getMessage()), null);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException | RuntimeException e) {
            fatalErrors.stop("Raft could not be started", e);
        }
    }

    private void startRaft(List<String> members) throws IOException {
        ApplyMetrics applying = new ApplyMetrics(metrics);
        RatisMetrics.attach(folder.peerId().toString(), metrics, applying.waits());
        RaftNode started = RaftNode.start(
                config,
                security.tls().raft(),
                new RaftNode.Member(
                        ClusterIds.group(config.cluster(), folder.cluster()),
                        folder.peerId(),
                        PeerIds.initialPeers(config, members),
                        folder.path()),
                disk::roomBytes,
                new RaftObservers(fatalErrors, gateway.leadership(), watches, applying));
        synchronized (this) {
            if (closed || isolated) {
                started.close();
                return;
            }
            raft.set(started);
            nodeMetrics.watch(gatewayMetrics.limits(), started, gateway, disk, memberDisks);
            housekeeper = new Housekeeper(
                    config,
                    started,
                    gateway,
                    disk,
                    memberDisks,
                    LeaderProbe.of(config, started, peers),
                    new StallWatch(config, started, peers, gateway.leadership(), this::updateHealth),
                    () -> updateState(started),
                    new Watchdog(started, gateway, membership::problem, membership::otherCluster, fatalErrors));
        }
    }

    /** Requests the identities of the other members, for the leader. Raises the cluster version if all agree. */
    private List<Identity> pollMembers() {
        LeaderTerm term = gateway.leaderTerm();
        List<Identity> answers = peers.identitiesInCluster();
        RaftNode now = raft.get().orElse(null);
        if (now != null && term != null && !now.peerSet().isChanging()) {
            changes.ifIdle(() -> gateway.leadership()
                    .raiseVersion(
                            term.term(), VersionAgreement.of(now.progress().members(), view.identity(), answers)));
        }
        return answers;
    }

    private void recoverLog() throws InterruptedException, IOException {
        RaftNode now = raft.get().orElse(null);
        if (now != null) {
            new LogRecovery(now, peers::identitiesInCluster).await();
        }
    }

    private void updateState(RaftNode started) {
        peers.followNames();
        view.noteMembership(started);
        security.policy().update();
    }

    private void updateHealth() {
        grpcHealth.update(notReady().isEmpty(), isServing());
    }

    private List<RaftPeer> members() {
        return raft.get().map(RaftNode::peers).orElse(List.of());
    }

    /**
     * Returns the reason why this node is not ready. Returns empty if it is a member, knows a leader, and is at most
     * one second behind.
     */
    public String notReady() {
        return view.notReady();
    }

    /** Returns the cluster version by which this node admits requests. It is current only while the node leads. */
    public int clusterVersion() {
        return gateway.leadership().version();
    }

    /** Returns whether callers must log in, by the rules that this node has applied. */
    public boolean hasAuthentication() {
        return security.policy().get().isEnabled();
    }

    /** Returns a count that rises with each command that this node applies, and with each query of a session. */
    public long requestCount() {
        long revision = raft.get()
                .map(now -> now.state().kernel())
                .map(Kernel::revision)
                .orElse(0L);
        return revision + (long) metrics.counter("holdfast.answers").count();
    }

    /** Returns whether this node leads and serves sessions. */
    public boolean isServing() {
        return gateway.leaderTerm() != null;
    }

    /** Blocks until the majority does not need this node ({@link MajorityGuard}). */
    public void awaitDispensable(Duration pause) {
        new MajorityGuard(pause).await(view, peers);
    }

    /** Returns whether this node needs no other node to serve, as far as its data folder shows. */
    public boolean isAlone() {
        return config.members().size() == 1 && folder.peers().size() <= 1;
    }

    /** Stops for good to vote and to answer. Does not block, so a thread that has failed may call it. */
    void isolate() {
        isolated = true;
        RaftNode now = raft.get().orElse(null);
        if (now != null) {
            now.isolate();
        }
        view.found(NodeState.STOPPING);
        gateway.leadership().stop();
    }

    /** Waits until the node is closed. */
    public void awaitTermination() throws InterruptedException {
        terminated.await();
    }

    /** Transfers leadership, refers clients to the new leader, and stops. Takes less than five seconds. */
    @Override
    public void close() {
        close(JOINING_PATIENCE);
    }

    /** @param patience the maximum wait for a start of Raft that is under way */
    void close(Duration patience) {
        synchronized (this) {
            if (closed) {
                return;
            }
            closed = true;
        }
        view.found(NodeState.STOPPING);
        if (isolated) { // Ratis may never close after a failure
            Closing.inOrder(clients);
        }
        Closing.inOrder(
                grpcHealth::stop,
                () -> joining.stop(patience),
                this::transferLeadership,
                gateway.leadership()::stop,
                watches,
                housekeeper,
                clients::stop,
                raft.get().orElse(null),
                gateway,
                clients,
                http,
                api,
                samples,
                security,
                nodeMetrics,
                () -> RatisMetrics.detach(folder.peerId().toString()),
                peers,
                folder);
        terminated.countDown();
    }

    private void transferLeadership() {
        RaftNode now = raft.get().orElse(null);
        if (now == null || gateway.leaderTerm() == null || now.peers().size() < 2) {
            return;
        }
        try {
            new GroupMembership(now).transferToMostCaughtUp(TRANSFER_MILLIS);
        } catch (IOException | RuntimeException e) {
            LOG.info("leadership not transferred; the other nodes elect a leader cause={}", e.toString());
        }
    }
}
