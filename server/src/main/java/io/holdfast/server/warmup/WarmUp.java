// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.warmup;

import com.sun.management.UnixOperatingSystemMXBean;
import io.holdfast.server.config.ConfigException;
import io.holdfast.server.config.MemoryBudget;
import io.holdfast.server.config.NodeConfig;
import io.holdfast.server.config.UnitParser;
import io.holdfast.server.node.Node;
import io.holdfast.server.node.NodeStartException;
import io.holdfast.server.raft.FileTrees;
import io.holdfast.server.threads.NodeThreads;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the JVM compile the paths of a leader and a follower before clients need them. It runs calls on a {@link
 * ScratchCluster} once the node is ready, and only while the node has time, memory and disk space to spare. Its failure
 * does not affect the node. Safe for any thread.
 */
public final class WarmUp implements AutoCloseable {
    /** Text in the names of the scratch nodes and their threads. It is random, so that no real name contains it. */
    public static final String MARK = "scratch-" + Integer.toHexString(new SecureRandom().nextInt());

    /** Variable with the longest duration of the warm-up. */
    public static final String VARIABLE = "HOLDFAST_WARM_UP";

    static final String FOLDER = "warm-up.tmp";

    private static final Logger LOG = LoggerFactory.getLogger(WarmUp.class);
    private static final Duration MAX_LIMIT = Duration.ofMinutes(10);

    /** Rounds for the thresholds in {@code conf/jvm.options}. */
    static final int ROUNDS = 2_000;

    /** Rounds of one session. */
    static final int ROUNDS_PER_SESSION = 40;

    /**
     * Share of the rounds that form the first phase: large bursts in plain frames. These share few entries, so even a
     * slow machine compiles the usual paths of a frame and a command in time. The later rounds are for the path of an
     * entry, and for gRPC.
     */
    private static final int FIRST_PHASE_PERCENT = 2;

    /** Sessions for each one over gRPC, in the first half. The path of an entry comes first: all clients need it. */
    private static final int EARLY_GRPC_PERIOD = 12;

    private static final int LATE_GRPC_PERIOD = 2;

    private static final int LARGE_BURST = 256;
    private static final int SMALL_BURST = 5;

    private static final int START_ATTEMPTS = 3;
    private static final long SPARE_DISK_BYTES = 256L << 20;
    private static final long SPARE_DESCRIPTORS = 2_048;
    private static final long PAUSE_MILLIS = 5;
    private static final long POLL_MILLIS = 250;

    private final NodeConfig config;
    private final BooleanSupplier isReady;
    private final BooleanSupplier hasAuthentication;
    private final LongSupplier requests;
    private final Path folder;
    private volatile boolean ended;
    private boolean hasOpenPorts;
    private int rounds;

    WarmUp(NodeConfig config, BooleanSupplier isReady, BooleanSupplier hasAuthentication, LongSupplier requests) {
        this.config = config;
        this.isReady = isReady;
        this.hasAuthentication = hasAuthentication;
        this.requests = requests;
        this.folder = config.self().data().resolve(FOLDER);
    }

    /**
     * Returns the longest duration that an environment allows; zero for no warm-up.
     *
     * @throws ConfigException if the variable is wrong
     */
    public static Duration limit(Map<String, String> environment) {
        String text = environment.getOrDefault(VARIABLE, "").strip();
        return text.equals("off")
                ? Duration.ZERO
                : UnitParser.duration(text.isEmpty() ? "45s" : text)
                        .filter(limit -> limit.compareTo(MAX_LIMIT) <= 0)
                        .orElseThrow(() -> new ConfigException(
                                VARIABLE + " is '" + text + "'; write off, or a duration of at most 10m"));
    }

    /** Starts the warm-up on another thread. With a limit of zero, it only deletes the files of a killed process. */
    public static WarmUp start(Node node, NodeConfig config, Duration limit) {
        WarmUp warmUp =
                new WarmUp(config, () -> node.notReady().isEmpty(), node::hasAuthentication, node::requestCount);
        NodeThreads.create("warm-up", () -> warmUp.run(limit, ROUNDS)).start();
        return warmUp;
    }

    /** Blocks until the warm-up has ended, and returns the number of its rounds. */
    int run(Duration limit, int maxRounds) {
        try {
            FileTrees.delete(folder);
            if (!limit.isZero() && isLargeEnough()) {
                while (!ended && !isReady.getAsBoolean()) {
                    Thread.sleep(POLL_MILLIS);
                }
                WarmUpPace pace = new WarmUpPace(System.nanoTime(), limit, requests.getAsLong());
                Thread.sleep(Math.min(limit.toMillis(), 4 * POLL_MILLIS)); // a node of a busy cluster starts nothing
                if (awaitTurn(pace)) {
                    runCluster(pace, maxRounds);
                }
                LOG.info("warm-up ended rounds={} of={}", rounds, maxRounds);
            }
        } catch (IOException | NodeStartException | RuntimeException e) {
            LOG.info("warm-up failed; the node continues cause={}", e.toString().replace(MARK, "scratch"));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            close();
        }
        return rounds;
    }

    private void runCluster(WarmUpPace pace, int maxRounds)
            throws IOException, NodeStartException, InterruptedException {
        try (ScratchCluster cluster = startCluster(this::newCluster)) {
            while (rounds < maxRounds && awaitTurn(pace)) {
                int session = rounds / ROUNDS_PER_SESSION;
                int burst = isFirstPhase(rounds, maxRounds) ? LARGE_BURST : SMALL_BURST;
                Optional<ScratchStream> leader = cluster.connect(isGrpc(rounds, maxRounds));
                int end = Math.min(maxRounds, (session + 1) * ROUNDS_PER_SESSION);
                if (leader.isEmpty() || !runSession(leader.get(), burst, pace, end)) {
                    Thread.sleep(POLL_MILLIS);
                }
            }
        }
    }

    /**
     * Returns a cluster without TLS only if the node allows everything to the programs of this machine. TLS takes the
     * time of nearly half of the rounds.
     */
    ScratchCluster newCluster() throws IOException {
        boolean isNodeOpen = config.security().tls().isEmpty() && !hasAuthentication.getAsBoolean();
        Optional<String> openHost = isNodeOpen ? ScratchCluster.randomHost() : Optional.empty();
        hasOpenPorts = openHost.isPresent();
        return new ScratchCluster(folder, MARK, openHost);
    }

    private static boolean isFirstPhase(int round, int maxRounds) {
        return round < maxRounds * FIRST_PHASE_PERCENT / 100;
    }

    static boolean isGrpc(int round, int maxRounds) {
        int period = round < maxRounds / 2 ? EARLY_GRPC_PERIOD : LATE_GRPC_PERIOD;
        return !isFirstPhase(round, maxRounds) && round / ROUNDS_PER_SESSION % period == 1;
    }

    /** Source of scratch clusters with new ports. */
    interface Clusters {
        ScratchCluster create() throws IOException;
    }

    /** Returns a running cluster. Any connection of this machine may take one of its ports before it listens. */
    ScratchCluster startCluster(Clusters clusters) throws IOException, NodeStartException {
        for (int attempt = 1; ; attempt++) {
            ScratchCluster cluster = clusters.create();
            try {
                cluster.start();
                return cluster;
            } catch (NodeStartException | RuntimeException e) {
                cluster.close();
                if (attempt == START_ATTEMPTS || ended) {
                    throw e;
                }
                FileTrees.delete(folder);
            }
        }
    }

    /** Returns false if the stream has failed. On a busy machine, the scratch cluster may lose its leader. */
    private boolean runSession(ScratchStream leader, int burst, WarmUpPace pace, int end) throws InterruptedException {
        try (leader) {
            ScratchSession session = new ScratchSession(leader, burst);
            session.open();
            for (; rounds < end && awaitTurn(pace); rounds++) {
                session.round();
            }
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Waits while the node is busy or not ready. Returns false if the warm-up must end. */
    private boolean awaitTurn(WarmUpPace pace) throws InterruptedException {
        while (!ended) {
            WarmUpPace.Step step = pace.next(System.nanoTime(), requests.getAsLong());
            if (step == WarmUpPace.Step.END || !hasRoom() || (hasOpenPorts && hasAuthentication.getAsBoolean())) {
                ended = true;
            } else if (step == WarmUpPace.Step.RUN && isReady.getAsBoolean()) {
                return true;
            } else {
                Thread.sleep(PAUSE_MILLIS);
            }
        }
        return false;
    }

    private boolean isLargeEnough() {
        return config.limits().memory().bytes() >= MemoryBudget.DEFAULT.bytes()
                && !(ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
                        && system.getMaxFileDescriptorCount() - system.getOpenFileDescriptorCount()
                                < SPARE_DESCRIPTORS);
    }

    private boolean hasRoom() {
        Runtime heap = Runtime.getRuntime();
        return heap.totalMemory() - heap.freeMemory() < heap.maxMemory() / 4 * 3
                && config.self().data().toFile().getUsableSpace()
                        > config.disk().low() + SPARE_DISK_BYTES;
    }

    /** Ends the warm-up, and deletes its files. Does not wait for the scratch nodes, so that no shutdown is delayed. */
    @Override
    public void close() {
        ended = true;
        try {
            FileTrees.delete(folder);
        } catch (IOException e) {
            LOG.debug("files of the warm-up remain until the next start", e);
        }
    }
}
