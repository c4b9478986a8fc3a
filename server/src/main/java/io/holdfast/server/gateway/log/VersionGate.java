// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.log;

import com.google.protobuf.Message;
import io.holdfast.protocol.ClusterVersions;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.function.ToIntFunction;

/**
 * Keeps content out of the log that a member of an earlier release could not apply.
 *
 * @param current returns the cluster version
 * @param requiredBy returns the lowest version that supports a message
 */
public record VersionGate(IntSupplier current, ToIntFunction<Message> requiredBy) {
    public VersionGate(IntSupplier current) {
        this(current, ClusterVersions::requiredBy);
    }

    /** Returns why the cluster does not support the message; empty if it does. It reads it only during an upgrade. */
    public Optional<String> problem(Message message) {
        int version = current.getAsInt();
        int required = version >= ClusterVersions.LATEST ? version : requiredBy.applyAsInt(message);
        return required <= version
                ? Optional.empty()
                : Optional.of("The request needs cluster version " + required + ", but the cluster has version "
                        + version + ". Upgrade all nodes, and remove max-version from their configuration.");
    }
}
