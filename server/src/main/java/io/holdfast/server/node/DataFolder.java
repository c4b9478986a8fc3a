// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.node;

import io.holdfast.server.config.ConfigInCode;
import io.holdfast.server.config.NodeConfig;
import io.holdfast.server.raft.ClusterIds;
import io.holdfast.server.raft.DamagedLogException;
import io.holdfast.server.raft.FileTrees;
import io.holdfast.server.raft.LogCheck;
import io.holdfast.server.raft.LogMark;
import io.holdfast.server.raft.PeerIds;
import io.holdfast.server.raft.PeerSet;
import io.holdfast.server.raft.VoteGuard;
import io.holdfast.statemachine.store.RocksLibrary;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.jspecify.annotations.Nullable;

/**
 * Data folder of a node, with the node's identity. The incarnation is drawn when the folder is created, so a node that
 * lost its folder is a new node for the cluster.
 */
final class DataFolder implements AutoCloseable {
    static final String IDENTITY = "identity.properties";
    private static final String NEXT_IDENTITY = IDENTITY + ".next";
    private static final String LIBRARY = "library.tmp";
    private static final String RAFT = "raft";
    private static final String CLUSTER_ID = "cluster-id";
    private static final String PEERS_INDEX = "peers-index";
    private static final String RESTORED_ON = "restored-on";
    /**
     * Property that is set if the folder has a {@link LogMark}. A folder without it gets a mark when Raft starts.
     */
    private static final String MARKED = "log-mark";

    private static final int INCARNATION_BYTES = 4;

    private final Path path;
    private final FolderLock lock;
    private final Properties identity;

    /** Copy of the identity for readers, which must not wait while a write hangs. */
    private volatile Properties visible;

    private DataFolder(Path path, FolderLock lock, Properties identity) {
        this.path = path;
        this.lock = lock;
        this.identity = identity;
        this.visible = (Properties) identity.clone();
    }

    /**
     * Opens the folder in the configuration, and creates it if it does not exist. No other process can open it until it
     * is closed.
     */
    static DataFolder open(NodeConfig config) throws NodeStartException {
        Path path = config.self().data().toAbsolutePath();
        FolderLock lock = null;
        try {
            lock = FolderLock.acquire(FileTrees.createPrivate(path));
            loadLibrary(path);
            NewCluster.requireNotInterrupted(path);
            Properties identity = read(path);
            if (identity == null) {
                identity = create(config, path);
            }
            check(config, path, identity);
            Volumes.requireOne(path);
            RaftGroupId group = ClusterIds.group(config.cluster(), identity.getProperty(CLUSTER_ID, ""));
            LogCheck.run(group, path);
            if (config.self().name().equals(identity.getProperty(RESTORED_ON)) && !LogCheck.hasSnapshot(group, path)) {
                throw new NodeStartException("the data folder " + path + " has lost its restored state; empty the"
                        + " folder, and restore the backup again, or run 'bin/holdfast member replace "
                        + config.self().name() + "' if the other nodes serve");
            }
            return new DataFolder(path, lock, identity);
        } catch (DamagedLogException e) {
            close(lock);
            throw lostLog(config, path, "has a damaged Raft log: " + e.getMessage());
        } catch (IOException e) {
            close(lock);
            throw new NodeStartException(
                    "the data folder " + path + " cannot be used: " + e + "; make it writable, or configure another"
                            + " folder",
                    e);
        } catch (NodeStartException | RuntimeException | Error e) {
            close(lock);
            throw e;
        }
    }

    /** Loads RocksDB, if necessary through a data folder. The caller has locked that folder. */
    static void loadLibrary(Path path) throws NodeStartException {
        try {
            RocksLibrary.load(path.resolve(LIBRARY));
        } catch (IOException e) {
            throw new NodeStartException(String.valueOf(e.getMessage()), e);
        }
    }

    private static @Nullable Properties read(Path path) throws IOException {
        Path file = path.resolve(IDENTITY);
        if (!Files.exists(file)) {
            return null;
        }
        Properties identity = new Properties();
        identity.load(new StringReader(Files.readString(file)));
        return identity;
    }

    private static Properties create(NodeConfig config, Path path) throws IOException, NodeStartException {
        List<String> foreign = content(path);
        if (!foreign.isEmpty()) {
            throw new NodeStartException("the data folder " + path + " contains " + foreign.get(0)
                    + ", but is not a data folder of a node; configure an empty folder, or empty this one");
        }
        return writeIdentity(config, path, "");
    }

    /** Returns the names in the folder, without those that an empty data folder may have. */
    static List<String> content(Path path) throws IOException {
        try (Stream<Path> entries = Files.list(path)) {
            return entries.map(entry -> entry.getFileName().toString())
                    .filter(name -> !List.of(
                                    FolderLock.FILE,
                                    ConfigInCode.FILE_IN_FOLDER,
                                    NEXT_IDENTITY,
                                    LIBRARY,
                                    Volumes.LOST_AND_FOUND)
                            .contains(name))
                    .filter(name -> !name.endsWith(".log") && !name.endsWith(".pid"))
                    .sorted()
                    .toList();
        }
    }

    /** Gives the folder a new incarnation, which belongs to no cluster. */
    static Properties writeIdentity(NodeConfig config, Path path, String restoredOn) throws IOException {
        byte[] incarnation = new byte[INCARNATION_BYTES];
        new SecureRandom().nextBytes(incarnation);
        Properties identity = new Properties();
        identity.setProperty("cluster", config.cluster());
        identity.setProperty("node", config.self().name());
        identity.setProperty("incarnation", HexFormat.of().formatHex(incarnation));
        identity.setProperty("peers", "");
        identity.setProperty(RESTORED_ON, restoredOn);
        write(path, identity);
        return identity;
    }

    private static void check(NodeConfig config, Path path, Properties identity) throws NodeStartException {
        String cluster = identity.getProperty("cluster", "");
        String node = identity.getProperty("node", "");
        if (!cluster.equals(config.cluster()) || !node.equals(config.self().name())) {
            throw new NodeStartException("the data folder " + path + " belongs to the node " + node + " of the cluster "
                    + cluster + ", not to " + config.self().name() + " of " + config.cluster()
                    + "; configure the right folder");
        }
        if (!isConsistent(identity)) {
            throw lostLog(config, path, "has a damaged file " + IDENTITY);
        }
        boolean lacksMark = identity.containsKey(MARKED) && !LogMark.exists(path);
        if (!identity.getProperty("peers", "").isEmpty() && (lacksMark || !Files.isDirectory(path.resolve(RAFT)))) {
            throw lostLog(config, path, "has lost its Raft log");
        }
    }

    /** Returns whether the identity has an incarnation, and whether its members, if it has any, include this node. */
    private static boolean isConsistent(Properties identity) {
        String incarnation = identity.getProperty("incarnation", "");
        String peers = identity.getProperty("peers", "");
        String self = PeerIds.of(identity.getProperty("node", ""), incarnation).toString();
        return !incarnation.isEmpty()
                && identity.getProperty(PEERS_INDEX, "0").matches("\\d{1,18}")
                && (peers.isEmpty() || List.of(peers.split(",", -1)).contains(self));
    }

    private static NodeStartException lostLog(NodeConfig config, Path path, String what) {
        return new NodeStartException("the data folder " + path + " " + what
                + "; empty the folder, start the node, and run 'bin/holdfast member replace "
                + config.self().name() + "'");
    }

    private static void write(Path path, Properties identity) throws IOException {
        StringWriter text = new StringWriter();
        identity.store(text, "Identity of this node. Do not edit this file.");
        Path next = path.resolve(NEXT_IDENTITY);
        Files.writeString(next, text.toString());
        try (FileChannel channel = FileChannel.open(next, StandardOpenOption.WRITE)) {
            channel.force(true);
        }
        Files.move(next, path.resolve(IDENTITY), StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        FileTrees.syncEntry(path);
    }

    Path path() {
        return path;
    }

    String incarnation() {
        return identity.getProperty("incarnation", "");
    }

    /** Returns the peer id of this node. */
    RaftPeerId peerId() {
        return PeerIds.of(identity.getProperty("node", ""), incarnation());
    }

    /** Returns the node with the restored state from which the cluster starts; empty if there is none. */
    String restoredOn() {
        return visible.getProperty(RESTORED_ON, "");
    }

    /** Notes that another node has the first state. This node votes for no log without that state. */
    synchronized void awaitStateOf(String node) throws IOException {
        VoteGuard.restrict(path);
        identity.setProperty(RESTORED_ON, node); // stored together with the members
        visible = (Properties) identity.clone();
    }

    /** Returns the members that this node has stored last. */
    PeerSet peerSet() {
        Properties now = visible;
        return new PeerSet(peersIn(now), Long.parseLong(now.getProperty(PEERS_INDEX, "0")), false);
    }

    /** Returns the peer ids of the members that this node has stored last; empty if it has not joined yet. */
    List<String> peers() {
        return peersIn(visible);
    }

    private static List<String> peersIn(Properties identity) {
        String peers = identity.getProperty("peers", "");
        return peers.isEmpty() ? List.of() : List.of(peers.split(",", -1));
    }

    /**
     * Returns the id of the cluster that this node belongs to; empty if it has not joined yet, or if the cluster has no
     * id.
     */
    String cluster() {
        return visible.getProperty(CLUSTER_ID, "");
    }

    /**
     * Stores the id of the cluster that this node waits to join. A stored id is kept, because the log belongs to that
     * cluster. Must be called before Raft starts.
     */
    synchronized void joining(String cluster) throws IOException {
        if (cluster().isEmpty()) {
            identity.setProperty(CLUSTER_ID, cluster);
            write(path, identity);
            visible = (Properties) identity.clone();
        }
    }

    /** Stores that this node is a member of the cluster with that id, with these peers from that log index on. */
    synchronized void joined(String cluster, List<String> peers, long index) throws IOException {
        FileTrees.createPrivate(path.resolve(RAFT)); // must be first: a member without this folder has lost its log
        identity.setProperty(CLUSTER_ID, cluster);
        LogMark.create(path);
        identity.setProperty(MARKED, "true");
        identity.setProperty(PEERS_INDEX, Long.toString(index));
        identity.setProperty("peers", String.join(",", peers));
        write(path, identity);
        visible = (Properties) identity.clone();
    }

    private static void close(@Nullable FolderLock lock) {
        if (lock != null) {
            lock.close();
        }
    }

    @Override
    public void close() {
        lock.close();
    }
}
