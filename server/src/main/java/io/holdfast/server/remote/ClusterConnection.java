// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.remote;

import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.ListenableFuture;
import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.channel.EventLoop;
import io.grpc.netty.shaded.io.netty.channel.SingleThreadIoEventLoop;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioSocketChannel;
import io.holdfast.protocol.v1.AccessChange;
import io.holdfast.protocol.v1.AccessChanged;
import io.holdfast.protocol.v1.MemberStatus;
import io.holdfast.protocol.v1.NodeStatus;
import io.holdfast.protocol.v1.StateHash;
import io.holdfast.protocol.v1.StateHashRequest;
import io.holdfast.protocol.v1.StateHashTicket;
import io.holdfast.server.config.ClusterConfig;
import io.holdfast.server.config.Endpoint;
import io.holdfast.server.config.MemberConfig;
import io.holdfast.server.threads.NodeThreads;
import io.holdfast.tls.TlsContext;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Connections to the Admin services of all nodes of a cluster, including nodes that are down. */
public final class ClusterConnection implements AutoCloseable {
    private static final long POLL_MILLIS = 50;

    private final Optional<String> cluster;
    private final AdminLogin login;
    private final Optional<TlsContext> tls;
    private final List<MemberRoute> members = new CopyOnWriteArrayList<>();
    private volatile Optional<Endpoint> relay = Optional.empty();
    private final AtomicBoolean isCold = new AtomicBoolean(true);

    /** Event loop that ends with the connections. That of gRPC stays in native code, which delays the JVM's exit. */
    private final EventLoop loop;

    private ClusterConnection(Optional<String> cluster, AdminLogin login) {
        this.cluster = cluster;
        this.login = login;
        this.tls = login.context();
        this.loop =
                new SingleThreadIoEventLoop(null, NodeThreads.forEventLoops("admin-calls"), NioIoHandler.newFactory());
    }

    private void add(String name, Endpoint address) {
        members.add(new MemberRoute(
                name,
                address,
                to -> login.channel(to, tls).eventLoopGroup(loop).channelType(NioSocketChannel.class),
                tls));
    }

    /** Creates connections without credentials to the advertised addresses. They are opened by the first call. */
    public static ClusterConnection to(ClusterConfig config) {
        return to(config, AdminLogin.of(config));
    }

    /** Creates connections to the advertised addresses. If none answers, those on which the nodes listen are tried. */
    public static ClusterConnection to(ClusterConfig config, AdminLogin login) {
        ClusterConnection connection = to(config, member -> member.advertised().client(), login);
        connection.members.forEach(route ->
                route.listensOn(config.requireMember(route.connection().name()).client()));
        return connection;
    }

    /** Creates connections to the addresses that the function selects. */
    public static ClusterConnection to(
            ClusterConfig config, Function<MemberConfig, Endpoint> address, AdminLogin login) {
        ClusterConnection connection = new ClusterConnection(Optional.of(config.cluster()), login);
        config.members().forEach(member -> connection.add(member.name(), address.apply(member)));
        return connection;
    }

    /** Creates connections to some nodes, which report the other members. */
    public static ClusterConnection to(List<Endpoint> endpoints, AdminLogin login) {
        ClusterConnection connection = new ClusterConnection(Optional.empty(), login);
        endpoints.stream().distinct().forEach(address -> connection.add("", address));
        return connection;
    }

    /**
     * Returns the connection to a node.
     *
     * @throws CommandFailedException if neither the caller nor the cluster has named such a node
     */
    public MemberConnection member(String name) {
        if (find(name).isEmpty()) {
            views();
        }
        return find(name)
                .orElseThrow(() -> new CommandFailedException("there is no node '" + name + "'; the nodes are "
                        + connections().stream().map(MemberConnection::name).collect(Collectors.joining(", "))));
    }

    private Optional<MemberConnection> find(String name) {
        return connections().stream()
                .filter(member -> member.name().equals(name))
                .findFirst();
    }

    private List<MemberConnection> connections() {
        return members.stream().map(MemberRoute::connection).toList();
    }

    /**
     * Returns the status of the known nodes, and of all members that they report.
     *
     * @throws CommandFailedException if the nodes that respond refuse the credentials
     */
    public List<MemberView> views() {
        List<MemberView> views = poll();
        if (isCold.getAndSet(false)
                && views.stream().anyMatch(view -> view.status().isEmpty())) {
            views = poll(); // on a busy machine, this process may need the whole deadline to load its classes
        }
        return learn(membership(views)) ? poll() : views;
    }

    /** Returns the members that the leader reports or, without a leader, the node with the newest log. */
    public static List<MemberStatus> membership(List<MemberView> views) {
        return views.stream()
                .flatMap(view -> view.status().stream())
                .filter(status -> status.getMembershipCount() > 0)
                .max(Comparator.comparing(NodeStatus::getServing)
                        .thenComparingLong(NodeStatus::getTerm)
                        .thenComparingLong(NodeStatus::getCommittedIndex))
                .map(NodeStatus::getMembershipList)
                .orElse(List.of());
    }

    /** Adds the members that have no connection yet, and returns whether there were any. */
    private synchronized boolean learn(List<MemberStatus> reported) {
        List<MemberStatus> unknown = reported.stream()
                .filter(member -> find(member.getNode()).isEmpty())
                .toList();
        for (MemberStatus member : unknown) {
            Endpoint address = Endpoint.parse(member.getClientAddress());
            find(address.toString())
                    .ifPresentOrElse(
                            unnamed -> unnamed.learnName(member.getNode()), () -> add(member.getNode(), address));
        }
        for (MemberStatus member : reported) {
            members.stream()
                    .filter(route -> route.connection().name().equals(member.getNode()))
                    .forEach(route -> route.identify(Endpoint.parse(member.getClientAddress())));
        }
        return !unknown.isEmpty();
    }

    private Map<MemberConnection, ListenableFuture<NodeStatus>> ask() {
        StatusPoll poll = new StatusPoll(relay);
        try {
            return poll.run(members);
        } catch (InterruptedException e) {
            throw interrupted(e);
        } finally {
            relay = poll.relay();
        }
    }

    private List<MemberView> poll() {
        Map<MemberConnection, ListenableFuture<NodeStatus>> asked = ask();
        List<MemberView> views = asked.entrySet().stream()
                .map(call -> view(call.getKey(), call.getValue()))
                .sorted(Comparator.comparing(MemberView::name))
                .toList();
        if (views.stream().noneMatch(view -> view.status().isPresent())) {
            asked.values().forEach(ClusterConnection::requireAuthenticated);
        }
        return views;
    }

    private static void requireAuthenticated(ListenableFuture<NodeStatus> done) {
        try {
            var _ = Futures.getDone(done);
        } catch (ExecutionException e) {
            Status status = Status.fromThrowable(e);
            if (status.getCode() == Status.Code.UNAUTHENTICATED) {
                throw new CommandFailedException("the cluster runs, but refuses the credentials: "
                        + status.getDescription() + " See the options --user, --token-file and --cert.");
            }
        }
    }

    private MemberView view(MemberConnection member, ListenableFuture<NodeStatus> asked) {
        try {
            NodeStatus status = asked.get();
            member.learnName(status.getNode());
            if (!cluster.map(status.getCluster()::equals).orElse(true)
                    || !status.getNode().equals(member.name())) {
                String problem = "another node responds at " + member.address() + ": " + status.getNode()
                        + " of the cluster '" + status.getCluster() + "'";
                return new MemberView(member.name(), member.address(), Optional.empty(), problem);
            }
            return new MemberView(member.name(), member.address(), Optional.of(status), "");
        } catch (ExecutionException e) {
            return new MemberView(member.name(), member.address(), Optional.empty(), member.problem(e));
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    /**
     * Returns the node that leads and serves. Waits if there is none, because an election may be running.
     *
     * @throws CommandFailedException if no leader responds in time; the message has the state of each node
     */
    public MemberConnection leader(Duration patience) {
        long deadline = System.nanoTime() + patience.toNanos();
        while (true) {
            List<MemberView> views = views();
            // A leader that was cut off or paused may still believe that it leads, so the latest term decides.
            Optional<MemberView> leader =
                    views.stream().filter(MemberView::serves).max((a, b) -> Long.compareUnsigned(term(a), term(b)));
            if (leader.isPresent()) {
                return member(leader.get().name());
            }
            if (System.nanoTime() - deadline >= 0) {
                throw new CommandFailedException(noLeader(views));
            }
            sleep(POLL_MILLIS);
        }
    }

    /** Waits until a node is ready, and returns whether it became ready in time. */
    public boolean awaitReady(String node, Duration patience) {
        long deadline = System.nanoTime() + patience.toNanos();
        while (views().stream().noneMatch(view -> view.name().equals(node) && view.ready())) {
            if (System.nanoTime() - deadline >= 0) {
                return false;
            }
            sleep(POLL_MILLIS);
        }
        return true;
    }

    /** Returns why no leader has responded, and what to do. */
    public static String noLeader(List<MemberView> views) {
        if (views.stream().allMatch(view -> view.status().isEmpty())) {
            return "no node responds. Start the cluster with 'holdfast up', or select another one with --endpoints or"
                    + " --config. " + problems(views);
        }
        return unreachedLeader(views)
                        .map(leader -> "the leader " + leader + " does not respond to this command, but has followers."
                                + " If that lasts, check its log for a limit of connections, and the way to its"
                                + " client port. ")
                        .orElse("no node leads. Start a majority of the members. ")
                + problems(views);
    }

    /** Returns the leader that a ready node of the latest term follows, if it has not reported its own status. */
    private static Optional<String> unreachedLeader(List<MemberView> views) {
        return views.stream()
                .filter(view -> view.status().isPresent())
                .max(Comparator.comparingLong(ClusterConnection::term).thenComparing(MemberView::ready))
                .filter(MemberView::ready)
                .flatMap(MemberView::status)
                .map(NodeStatus::getLeader)
                .filter(leader -> !leader.isEmpty()
                        && views.stream()
                                .noneMatch(view -> view.name().equals(leader)
                                        && view.status().isPresent()));
    }

    /** Returns the problems of all nodes that are not ready, in one line. */
    public static String problems(List<MemberView> views) {
        return views.stream()
                .map(view -> view.name() + " " + (view.ready() ? "is ready" : view.notReady()))
                .collect(Collectors.joining("; "))
                .replace("?; ", "? ");
    }

    private static long term(MemberView view) {
        return view.status().map(NodeStatus::getTerm).orElse(0L);
    }

    /**
     * Returns the hash of each node's state after one entry of the log, by node.
     *
     * @throws CommandFailedException if there is no leader, or if a node does not return its hash in time
     */
    public Map<String, StateHash> hashes(Duration patience) {
        StateHashTicket ticket = ticket(patience);
        Map<String, StateHash> hashes = new LinkedHashMap<>();
        for (MemberConnection member : connections()) {
            hashes.put(member.name(), member.call(patience, admin -> admin.getStateHash(ticket)));
        }
        return hashes;
    }

    /**
     * Requests the hashes of all nodes after one entry, and returns the ticket. If the leader loses its leadership
     * meanwhile, this method asks the next leader.
     *
     * @throws CommandFailedException if no leader returns a ticket in time
     */
    public StateHashTicket ticket(Duration patience) {
        long deadline = System.nanoTime() + patience.toNanos();
        while (true) {
            try {
                return leader(patience)
                        .call(patience, admin -> admin.requestStateHash(StateHashRequest.getDefaultInstance()));
            } catch (CommandFailedException e) {
                if (System.nanoTime() - deadline >= 0) {
                    throw e;
                }
                sleep(POLL_MILLIS);
            }
        }
    }

    /**
     * Changes users, roles or tokens.
     *
     * @throws CommandFailedException if there is no leader, or if it refuses the change
     */
    public AccessChanged changeAccess(AccessChange.Builder change, Duration patience) {
        return leader(patience).call(patience, admin -> admin.changeAccess(change.build()));
    }

    /** Waits between two polls. */
    public static void sleep(long millis) {
        try {
            TimeUnit.MILLISECONDS.sleep(millis);
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    private static CommandFailedException interrupted(InterruptedException e) {
        Thread.currentThread().interrupt();
        return new CommandFailedException("interrupted", e);
    }

    @Override
    public void close() {
        members.forEach(MemberRoute::close);
        var _ = loop.shutdownGracefully();
    }
}
