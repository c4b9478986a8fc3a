// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.discovery;

import com.google.common.util.concurrent.FutureCallback;
import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.ListenableFuture;
import com.google.common.util.concurrent.MoreExecutors;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.holdfast.protocol.v1.AdminGrpc;
import io.holdfast.protocol.v1.IdentifyRequest;
import io.holdfast.protocol.v1.Identity;
import io.holdfast.protocol.v1.PreVoteRequest;
import io.holdfast.protocol.v1.PreVoteResponse;
import io.holdfast.server.config.Endpoint;
import io.holdfast.server.config.MemberConfig;
import io.holdfast.server.config.NodeConfig;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Requests the identities and the pre-votes of the other nodes in the configuration. */
public final class PeerDiscovery implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PeerDiscovery.class);
    private static final long DEADLINE_MILLIS = 1_000;

    private final NodeConfig config;
    private final Supplier<String> cluster;
    private final Map<String, ManagedChannel> channels = new TreeMap<>();
    /**
     * Ids of foreign clusters that were logged last, by the node of the configuration at whose address a node of them
     * responds.
     */
    private final Map<String, String> foreignClusters = new ConcurrentHashMap<>();

    /**
     * Creates the connections to the other nodes.
     *
     * @param cluster returns the id of this node's cluster; empty if it is not known, or if the cluster has none
     */
    public PeerDiscovery(NodeConfig config, Supplier<String> cluster) {
        this.config = config;
        this.cluster = cluster;
        for (MemberConfig member : config.members()) {
            if (!member.name().equals(config.self().name())) {
                Endpoint address = member.clientFrom(config.self().name());
                channels.put(
                        member.name(),
                        NettyChannelBuilder.forAddress(address.host(), address.port())
                                .usePlaintext()
                                .build());
            }
        }
    }

    /** Returns the number of other nodes in the configuration. */
    public int count() {
        return channels.size();
    }

    /** Returns the identities of all other nodes that respond. */
    public List<Identity> identities() {
        List<Identity> answers = new ArrayList<>();
        channels.keySet().forEach(node -> identity(node).ifPresent(answers::add));
        return answers;
    }

    /** Returns the identities of all other nodes that respond, except nodes of another cluster. */
    public List<Identity> identitiesInCluster() {
        return identities().stream()
                .filter(identity -> !isOther(identity.getClusterId()))
                .toList();
    }

    /** Returns whether the id belongs to another cluster. Returns false if either cluster has no id. */
    private boolean isOther(String id) {
        String own = cluster.get();
        return !own.isEmpty() && !id.isEmpty() && !id.equals(own);
    }

    /** Returns the identity of a node. Returns empty if the node does not respond, or belongs to another cluster. */
    public Optional<Identity> identity(String node) {
        ManagedChannel channel = channels.get(node);
        if (channel == null) {
            return Optional.empty();
        }
        try {
            channel.resetConnectBackoff();
            Identity identity = AdminGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(DEADLINE_MILLIS, TimeUnit.MILLISECONDS)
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
        ManagedChannel channel = channels.get(node);
        if (channel == null) {
            answer.accept(false);
            return;
        }
        channel.resetConnectBackoff();
        ListenableFuture<PreVoteResponse> response = AdminGrpc.newFutureStub(channel)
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
        channels.values().forEach(ManagedChannel::shutdownNow);
    }
}
