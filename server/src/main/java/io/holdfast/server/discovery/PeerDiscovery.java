// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.discovery;

import com.google.common.util.concurrent.FutureCallback;
import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.ListenableFuture;
import com.google.common.util.concurrent.MoreExecutors;
import com.google.common.util.concurrent.Uninterruptibles;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.holdfast.protocol.v1.AdminGrpc;
import io.holdfast.protocol.v1.IdentifyRequest;
import io.holdfast.protocol.v1.Identity;
import io.holdfast.protocol.v1.NodeStatus;
import io.holdfast.protocol.v1.PreVoteRequest;
import io.holdfast.protocol.v1.PreVoteResponse;
import io.holdfast.protocol.v1.StatusRequest;
import io.holdfast.server.access.Credentials;
import io.holdfast.server.config.AdvertisedAddresses;
import io.holdfast.server.config.Endpoint;
import io.holdfast.server.config.HostAddresses;
import io.holdfast.server.config.NodeConfig;
import io.holdfast.server.raft.LastResult;
import io.holdfast.server.raft.PeerIds;
import io.holdfast.server.raft.PeerRoutes;
import io.holdfast.server.tls.PortTls;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.ratis.protocol.RaftPeer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Requests the identities and the pre-votes of the other members. Until this node knows the members, it uses the nodes
 * in the configuration.
 */
public final class PeerDiscovery implements AutoCloseable {
    /** Reason in the status of a node that runs, but has refused the credentials. */
    public static final String STATUS_REFUSED = "shows its status only for a password or a token";

    private static final Logger LOG = LoggerFactory.getLogger(PeerDiscovery.class);
    private static final Duration DEADLINE = Duration.ofSeconds(1);

    private final NodeConfig config;
    private final Supplier<String> cluster;
    private final Supplier<List<RaftPeer>> members;
    private final Optional<PortTls> tls;
    private final PeerChannels channels;
    private final PeerNames names;
    private final LastResult<List<RaftPeer>, Set<String>> otherHosts = new LastResult<>(this::hostsOf);

    /** Ids of foreign clusters that were logged last, by the name under which one of their nodes responds. */
    private final Map<String, String> foreignClusters = new ConcurrentHashMap<>();

    /**
     * Creates the connections to the other nodes.
     *
     * @param cluster returns the id of this node's cluster; empty if it is not known, or if the cluster has none
     * @param members returns the members of the Raft group; empty if they are not known
     */
    public PeerDiscovery(
            NodeConfig config, Optional<PortTls> tls, Supplier<String> cluster, Supplier<List<RaftPeer>> members) {
        this(config, tls, cluster, members, HostAddresses.SYSTEM);
    }

    PeerDiscovery(
            NodeConfig config,
            Optional<PortTls> tls,
            Supplier<String> cluster,
            Supplier<List<RaftPeer>> members,
            HostAddresses addresses) {
        this.tls = tls;
        this.channels = new PeerChannels(tls, addresses);
        this.names = new PeerNames(addresses);
        this.config = config;
        this.cluster = cluster;
        this.members = members;
    }

    /** Returns the advertised client addresses of the other nodes, by name. */
    private Map<String, Endpoint> others() {
        Map<String, Endpoint> others = new TreeMap<>();
        members.get().forEach(peer -> others.put(PeerIds.node(peer.getId()), Endpoint.parse(peer.getClientAddress())));
        if (others.isEmpty()) {
            config.members()
                    .forEach(member ->
                            others.put(member.name(), member.advertised().client()));
        }
        others.remove(config.self().name());
        return others;
    }

    private Channel channel(String node, Endpoint advertised) {
        return channels.to(node, route(node, advertised));
    }

    private Endpoint route(String node, Endpoint advertised) {
        return config.routeTo(node).map(AdvertisedAddresses.Route::client).orElse(advertised);
    }

    /** Keeps the addresses of the other nodes current. Housekeeping calls this method periodically. Never blocks. */
    public void followNames() {
        names.follow(otherHosts.of(members.get()));
    }

    private Set<String> hostsOf(List<RaftPeer> peers) {
        Set<String> hosts = new HashSet<>();
        others().forEach((node, address) -> hosts.add(route(node, address).host()));
        peers.stream()
                .filter(peer -> !PeerIds.node(peer.getId()).equals(config.self().name()))
                .forEach(peer -> hosts.add(
                        Endpoint.parse(new PeerRoutes(config).resolve(peer).getAddress())
                                .host()));
        hosts.removeIf(HostAddresses::isLiteral);
        return hosts;
    }

    /** Returns the identities of all other nodes that respond. */
    public List<Identity> identities() {
        List<Identity> answers = new ArrayList<>();
        others().forEach((node, address) -> identity(node, address).ifPresent(answers::add));
        followNames(); // a node that waits for the others has no housekeeping yet
        return answers;
    }

    /** Returns the identities of all other nodes that respond, except nodes of another cluster. */
    public List<Identity> identitiesInCluster() {
        return identities().stream()
                .filter(identity -> !isOther(identity.getClusterId()))
                .toList();
    }

    /**
     * Returns the status of the other nodes, on behalf of a caller. A node that does not answer, or that refuses the
     * caller, has only its name and the reason.
     *
     * @param authorization the header of the caller; empty if it has none
     */
    public List<NodeStatus> statuses(String authorization) {
        Map<String, Future<NodeStatus>> asked = new TreeMap<>();
        others().forEach((node, address) -> asked.put(
                node,
                AdminGrpc.newFutureStub(channel(node, address))
                        .withInterceptors(Credentials.sending(authorization))
                        .withDeadlineAfter(DEADLINE.toMillis(), TimeUnit.MILLISECONDS)
                        .status(StatusRequest.getDefaultInstance())));
        return asked.entrySet().stream()
                .map(call -> status(call.getKey(), call.getValue()))
                .toList();
    }

    private static NodeStatus status(String node, Future<NodeStatus> asked) {
        try {
            return Uninterruptibles.getUninterruptibly(asked);
        } catch (ExecutionException e) {
            boolean isRefused = Status.fromThrowable(e).getCode() == Status.Code.UNAUTHENTICATED;
            return NodeStatus.newBuilder()
                    .setNode(node)
                    .setNotReady(isRefused ? STATUS_REFUSED : "does not respond")
                    .build();
        }
    }

    /** Returns whether the id belongs to another cluster. Returns false if either cluster has no id. */
    public boolean isOther(String id) {
        String own = cluster.get();
        return !own.isEmpty() && !id.isEmpty() && !id.equals(own);
    }

    /** Returns the identity of a node. Returns empty if the node does not respond, or reports other names. */
    public Optional<Identity> identity(String node, Endpoint advertised) {
        return identity(node, advertised, DEADLINE);
    }

    /** Returns the identity of another member. Returns empty if it does not respond in time, or is no member. */
    public Optional<Identity> identity(String node, Duration timeout) {
        return Optional.ofNullable(others().get(node)).flatMap(address -> identity(node, address, timeout));
    }

    private Optional<Identity> identity(String node, Endpoint advertised, Duration timeout) {
        try {
            Identity identity = AdminGrpc.newBlockingStub(channel(node, advertised))
                    .withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS)
                    .identify(IdentifyRequest.getDefaultInstance());
            if (identity.getCluster().equals(config.cluster())
                    && identity.getNode().equals(node)) {
                noteCluster(node, identity.getClusterId());
                return Optional.of(identity);
            }
            LOG.warn(
                    "wrong node at address expected={} found={} cluster={}",
                    node,
                    identity.getNode(),
                    identity.getCluster());
            return Optional.empty();
        } catch (StatusRuntimeException e) {
            tls.ifPresent(secure -> secure.callFailed(advertised, e));
            LOG.debug("node not reachable node={} status={}", node, e.getStatus());
            return Optional.empty();
        }
    }

    private void noteCluster(String node, String other) {
        if (!isOther(other)) {
            foreignClusters.remove(node);
        } else if (!other.equals(foreignClusters.put(node, other))) {
            LOG.warn(
                    "node of another cluster refused node={} its-cluster={} this-cluster={}: the node has the wrong"
                            + " data folder. Empty that folder, start the node, and run 'bin/holdfast member replace"
                            + " {}'",
                    node,
                    other,
                    cluster.get(),
                    node);
        }
    }

    /**
     * Requests the pre-votes of several nodes in parallel. Returns as soon as the result is certain.
     *
     * @param needed minimum number of nodes that must grant it
     * @param timeout time after which a node that has not answered counts as refusing
     */
    public boolean requestPreVotes(List<String> nodes, PreVoteRequest request, int needed, Duration timeout) {
        BlockingQueue<Boolean> answers = new LinkedBlockingQueue<>();
        nodes.forEach(node -> preVote(node, request, timeout, answers::add));
        int granted = 0;
        try {
            for (int left = nodes.size(); granted < needed && granted + left >= needed; left--) {
                if (answers.take()) { // each call ends at its deadline
                    granted++;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
        return granted >= needed;
    }

    private void preVote(String node, PreVoteRequest request, Duration timeout, Consumer<Boolean> answer) {
        Endpoint address = others().get(node);
        if (address == null) {
            answer.accept(false);
            return;
        }
        ListenableFuture<PreVoteResponse> response = AdminGrpc.newFutureStub(channel(node, address))
                .withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS)
                .preVote(request);
        Futures.addCallback(
                response,
                new FutureCallback<>() {
                    @Override
                    public void onSuccess(PreVoteResponse vote) {
                        answer.accept(vote.getGranted());
                    }

                    @Override
                    public void onFailure(Throwable failure) {
                        LOG.debug("pre-vote not granted node={} cause={}", node, failure.toString());
                        answer.accept(false);
                    }
                },
                MoreExecutors.directExecutor());
    }

    @Override
    public void close() {
        channels.close();
    }
}
