// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.node;

import io.holdfast.server.access.Authenticator;
import io.holdfast.server.access.NodePolicy;
import io.holdfast.server.admin.NodeSecurity;
import io.holdfast.server.audit.AuditLog;
import io.holdfast.server.config.ConfigException;
import io.holdfast.server.config.NodeConfig;
import io.holdfast.server.raft.RaftNode;
import io.holdfast.server.tls.NodeTls;
import io.holdfast.statemachine.Kernel;
import io.holdfast.statemachine.StateCursor;
import io.holdfast.statemachine.access.Policy;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Holds the member of the Raft group. The ports of a node open before Raft starts, so the checks of callers read the
 * applied state through this class. Safe for any thread.
 */
final class RaftSlot {
    private volatile Optional<RaftNode> raft = Optional.empty();

    /** Returns the member; empty until Raft has started. */
    Optional<RaftNode> get() {
        return raft;
    }

    void set(RaftNode started) {
        raft = Optional.of(started);
    }

    /**
     * Creates the parts that protect the ports of the node.
     *
     * @throws ConfigException if a file for TLS is not usable
     */
    NodeSecurity security(NodeConfig config, MeterRegistry metrics) {
        AuditLog audit = new AuditLog(config, metrics);
        return new NodeSecurity(
                NodeTls.of(config, audit, metrics),
                new NodePolicy(config.self().data(), this::policy, this::hasCaughtUp),
                new Authenticator(config.self(), audit, metrics),
                audit);
    }

    private @Nullable Policy policy() {
        return raft.map(now -> now.state().kernel()).map(Kernel::policy).orElse(null);
    }

    private boolean hasCaughtUp() {
        return raft.filter(now -> now.staleness().hasCaughtUp()).isPresent();
    }

    /** Returns the name that decides the rights to an object; null if it is not known. */
    @Nullable
    String nameForRights(long object) {
        return read(state -> state.nameForRights(object)).orElse(null);
    }

    /** Returns whether an object has this name; false if that is not known. */
    boolean hasName(String name) {
        return read(state -> state.hasName(name)).orElse(false);
    }

    /** Reads the applied state. Returns empty if the node has none now. */
    <T> Optional<T> read(Function<StateCursor, @Nullable T> reader) {
        return raft.flatMap(now -> {
            try (StateCursor state = now.state().openCursor()) {
                return Optional.ofNullable(reader.apply(state));
            } catch (IOException e) {
                return Optional.empty(); // the node installs a snapshot, so it does not lead any more
            }
        });
    }
}
