// SPDX-License-Identifier: Apache-2.0
package io.holdfast.embedded;

import io.holdfast.client.HoldfastClient;
import io.holdfast.server.config.ClusterConfig;
import io.holdfast.server.config.ConfigException;
import io.holdfast.server.config.ConfigInCode;
import io.holdfast.server.config.FreePorts;
import io.holdfast.server.config.HostAddresses;
import io.holdfast.server.config.MemoryBudget;
import io.holdfast.server.config.NodeConfig;
import io.holdfast.server.config.OwnNames;
import io.holdfast.server.node.GuestNode;
import io.holdfast.server.node.NodeStartException;
import io.holdfast.server.node.PrivateNetty;
import io.holdfast.server.threads.NodeThreads;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builder for a {@link HoldfastNode}. Call exactly one of {@link #single}, {@link #config} and {@link #member}; a
 * second call throws an {@link IllegalStateException}. No argument may be null. Not thread-safe.
 */
public final class HoldfastNodeBuilder {
    private static final Logger LOG = LoggerFactory.getLogger(HoldfastNode.class);
    private static final String SOURCES = "Call exactly one of single, config and member.";

    /** Variable for the directory, so that no character of its name has a special meaning. */
    private static final String DIRECTORY = "HOLDFAST_NODE_DIRECTORY";

    /** Maximum wait for a single node. It may have to check and load a large state. */
    private static final long READY_MINUTES = 10;

    private final Map<String, String> settings = new LinkedHashMap<>();
    private final Map<String, String> environment = new HashMap<>(System.getenv());
    private Consumer<? super HoldfastNodeException> onFailure = failure -> {};
    private @Nullable Source source;

    private enum Kind {
        SINGLE,
        FILE,
        CODE
    }

    private record Source(Kind kind, String name, Path path) {}

    HoldfastNodeBuilder() {
        environment.putIfAbsent(MemoryBudget.VARIABLE, Long.toString(MemoryBudget.MIN_BYTES));
    }

    /**
     * Selects a cluster of the one node {@code n1} on the loopback interface. The first start creates the directory,
     * selects free ports, and writes them to the file {@code holdfast.yaml} in it. Later starts read that file.
     * After the cluster has grown, {@link #start} refuses a file that lists only this node.
     */
    public HoldfastNodeBuilder single(Path directory) {
        return from(Kind.SINGLE, SingleFile.NODE, directory);
    }

    /** Selects the node with that name in a configuration file, as {@code holdfast node} does. */
    public HoldfastNodeBuilder config(Path file, String name) {
        return from(Kind.FILE, name, file);
    }

    /**
     * Selects one of the {@linkplain #peer peers}, with its data in the directory. The name of the cluster is {@code
     * holdfast}, unless the key {@code cluster} is {@linkplain #set set}.
     */
    public HoldfastNodeBuilder member(String name, Path directory) {
        return from(Kind.CODE, name, directory);
    }

    private HoldfastNodeBuilder from(Kind kind, String name, Path path) {
        if (source != null) {
            throw new IllegalStateException(SOURCES);
        }
        source = new Source(kind, Objects.requireNonNull(name, "name"), path.toAbsolutePath());
        return this;
    }

    /**
     * Adds a node of the cluster. Each member lists all nodes, including itself. Addresses have the form {@code
     * host:port}. Those beyond loopback need the keys of {@code tls}, or {@code insecure}.
     *
     * @param client the address for clients and the command line
     * @param raft the address for the other nodes
     * @param http the address of the console, health and metrics
     * @throws HoldfastNodeException if the name contains a dot
     */
    public HoldfastNodeBuilder peer(String name, String client, String raft, String http) {
        if (name.contains(".")) {
            throw new HoldfastNodeException(
                    "'" + name + "' is not a valid name for a node; use letters, digits, '-' and '_'", null);
        }
        String node = "nodes." + name;
        return set(node + ".client", client).set(node + ".raft", raft).set(node + ".http", http);
    }

    /**
     * Sets a key of the configuration file, as in {@code set("sessions.ttl", "30s")}. It overrides the file, and the
     * environment variables {@code HOLDFAST_CONF_*} override both. {@link #start} checks the key and the value. The
     * keys of {@code logging} have no effect.
     */
    public HoldfastNodeBuilder set(String key, String value) {
        settings.remove(Objects.requireNonNull(key, "key")); // settings apply in their order
        settings.put(key, Objects.requireNonNull(value, key));
        return this;
    }

    /**
     * Sets the memory budget, from which the sizes of the node's caches and buffers follow. Under full load, the node
     * uses up to half of it on the heap. The default is the variable {@code HOLDFAST_MEMORY}, or 512 MiB.
     *
     * @throws HoldfastNodeException if the budget is below 512 MiB or above 1 TiB
     */
    public HoldfastNodeBuilder memory(long bytes) {
        if (bytes < MemoryBudget.MIN_BYTES || bytes > MemoryBudget.MAX_BYTES) {
            throw new HoldfastNodeException("memory is " + bytes + " bytes; use 512 MiB to 1 TiB", null);
        }
        environment.put(MemoryBudget.VARIABLE, Long.toString(bytes));
        return this;
    }

    /**
     * Sets the receiver of a fatal error, such as a full disk or the removal from the cluster. It runs at most once, on
     * a daemon thread of its own, after the node has stopped. It may block, start another node, or end the application.
     * It does not run if {@link #start} throws. The node logs the error in any case.
     */
    public HoldfastNodeBuilder onFailure(Consumer<? super HoldfastNodeException> handler) {
        this.onFailure = Objects.requireNonNull(handler, "handler");
        return this;
    }

    /**
     * Starts a node, and blocks until its ports are open. It waits up to two minutes for its own host name, but never
     * for other nodes; see {@link HoldfastNode#ready}. The only node of a cluster is ready when this method returns.
     *
     * @throws HoldfastNodeException if the directory or a port is in use, if a setting is wrong, or after an interrupt,
     *     whose status stays set; nothing keeps running
     * @throws IllegalStateException if no node was selected
     */
    public HoldfastNode start() {
        Source from = source;
        if (from == null) {
            throw new IllegalStateException(SOURCES);
        }
        requireSameRelease();
        PrivateNetty.configure();
        SharedThreads shared = SharedThreads.use();
        CompletableFuture<Optional<HoldfastNode>> returned = new CompletableFuture<>();
        Consumer<? super HoldfastNodeException> handler = onFailure;
        Runnable undo = shared::release;
        try {
            NodeConfig config = read(from);
            GuestNode guest =
                    GuestNode.start(config, failure -> returned.join().ifPresent(node -> node.report(handler)));
            HoldfastNode node = new HoldfastNode(config, shared, guest);
            undo = node::close;
            NodeThreads.create("ready-" + from.name(), node::watchStart).start();
            if (from.kind() == Kind.SINGLE) {
                completeSingle(from, config, guest);
            }
            if (guest.node().isAlone()) {
                node.ready().get(READY_MINUTES, TimeUnit.MINUTES);
            }
            returned.complete(Optional.of(node));
            return node;
        } catch (ConfigException | NodeStartException e) {
            throw notStarted(from, e.getMessage(), e);
        } catch (ExecutionException e) {
            Throwable failure = Objects.requireNonNull(e.getCause());
            throw new HoldfastNodeException(String.valueOf(failure.getMessage()), failure.getCause());
        } catch (TimeoutException e) {
            throw notStarted(from, "it is not ready after " + READY_MINUTES + " minutes", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw notStarted(from, "this thread was interrupted", e);
        } finally {
            if (returned.complete(Optional.empty())) {
                undo.run();
            }
        }
    }

    /** Refuses the directory of a larger cluster, and writes the file at the first start. */
    private static void completeSingle(Source from, NodeConfig config, GuestNode guest) {
        if (config.members().size() == 1 && !guest.node().isAlone()) {
            throw notStarted(
                    from,
                    "the data folder " + config.self().data() + " belongs to a cluster of several nodes; start it as a"
                            + " member, with the addresses of all nodes",
                    null);
        }
        SingleFile file = new SingleFile(from.path());
        try {
            if (!file.exists()) {
                file.write(config);
            }
        } catch (IOException e) {
            throw notStarted(from, "the file " + file.path() + " cannot be written: " + e, e);
        }
    }

    private static HoldfastNodeException notStarted(Source from, @Nullable String why, @Nullable Exception cause) {
        return new HoldfastNodeException("The node " + from.name() + " does not start: " + why, cause);
    }

    /** The node uses the copies of gRPC and of the protocol in the jar of the client. */
    private static void requireSameRelease() {
        String node = HoldfastNode.class.getPackage().getImplementationVersion();
        String client = HoldfastClient.class.getPackage().getImplementationVersion();
        if (node != null && client != null && !node.equals(client)) {
            throw new HoldfastNodeException(
                    "holdfast-embedded is " + node + ", but holdfast-client is " + client + "; import holdfast-bom",
                    null);
        }
    }

    private NodeConfig read(Source from) throws InterruptedException {
        ConfigInCode code = complete(from);
        OwnNames.await(code.read(Optional.empty()).requireMember(from.name()), HostAddresses.SYSTEM, OwnNames.PATIENCE);
        ClusterConfig cluster = code.read(Optional.of(from.name()));
        cluster.warnings().forEach(warning -> LOG.warn("{}", warning));
        warnOfJvm(cluster);
        return cluster.forNode(from.name());
    }

    /** Returns the settings with those that the source implies. */
    private ConfigInCode complete(Source from) {
        if (from.kind() == Kind.FILE) {
            return new ConfigInCode(from.path(), settings, environment);
        }
        SingleFile file = new SingleFile(from.path());
        boolean hasFile = from.kind() == Kind.SINGLE && file.exists();
        Map<String, String> all = new LinkedHashMap<>();
        if (!hasFile) {
            all.put("cluster", "holdfast");
        }
        if (!hasFile && from.kind() == Kind.SINGLE) {
            for (String port : List.of("client", "raft", "http")) {
                all.put("nodes." + from.name() + "." + port, FreePorts.next().toString());
            }
        }
        all.putAll(settings);
        environment.put(DIRECTORY, from.path().toString());
        for (String key : List.copyOf(all.keySet())) {
            String[] path = key.split("\\.", 3);
            if (path.length == 3 && path[0].equals("nodes")) { // each node needs a folder, but only its own is used
                String below = path[1].equals(from.name()) ? "" : "/" + path[1];
                all.putIfAbsent("nodes." + path[1] + ".data", "${" + DIRECTORY + "}" + below);
            }
        }
        return new ConfigInCode(hasFile ? file.path() : null, all, environment);
    }

    /** Logs the settings of the JVM that {@code holdfast node} would change. */
    private static void warnOfJvm(ClusterConfig cluster) {
        long heap = Runtime.getRuntime().maxMemory();
        long budget = cluster.limits().memory().bytes();
        if (heap < budget / 2) {
            LOG.warn("heap is less than half of the node's memory budget; raise -Xmx heap={} budget={}", heap, budget);
        }
        boolean hasNames = cluster.members().stream()
                .map(member -> member.advertised().raft().host())
                .anyMatch(host -> !HostAddresses.isLiteral(host) && !host.equals("localhost"));
        if (hasNames && HostAddresses.isCacheOfJvmLong()) {
            LOG.warn("the JVM caches addresses, so a member that moves is found late; set -Dsun.net.inetaddr.ttl=1");
        }
    }
}
