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
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads of the applied state for the checks of callers.
 *
 * @param raft returns null until Raft has started
 */
record AppliedState(Supplier<@Nullable RaftNode> raft) {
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
        RaftNode now = raft.get();
        Kernel kernel = now == null ? null : now.kernel();
        return kernel == null ? null : kernel.policy();
    }

    private boolean hasCaughtUp() {
        RaftNode now = raft.get();
        return now != null && now.hasCaughtUp();
    }

    /** Returns the name that decides the rights to an object; null if it is not known. */
    @Nullable
    String nameForRights(long object) {
        RaftNode now = raft.get();
        try (StateCursor state = now == null ? null : now.openCursor()) {
            return state == null ? null : state.nameForRights(object);
        } catch (IOException e) {
            return null; // the node installs a snapshot, so it does not lead any more
        }
    }

    /** Returns whether an object has this name; false if that is not known. */
    boolean hasName(String name) {
        RaftNode now = raft.get();
        try (StateCursor state = now == null ? null : now.openCursor()) {
            return state != null && state.hasName(name);
        } catch (IOException e) {
            return false; // the node installs a snapshot, so it does not lead any more
        }
    }
}
