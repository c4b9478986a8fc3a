// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.remote;

import io.grpc.Status;
import io.holdfast.protocol.v1.AccessChange;
import io.holdfast.protocol.v1.Grant;
import io.holdfast.protocol.v1.Right;
import io.holdfast.protocol.v1.Role;
import io.holdfast.protocol.v1.UserChange;
import io.holdfast.server.tls.TrialCertificates;
import io.holdfast.statemachine.access.Policy;
import io.holdfast.tls.TlsSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Enables authentication in a cluster with {@link TrialCertificates}, for tests and demos. */
public final class TrialAccess {
    /** User that has all rights to all objects, but does not administer the cluster. */
    public static final String USER = "app";

    /** Users that need a certificate. */
    public static final List<String> CLIENTS = List.of(Policy.ROOT, USER);

    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final long POLL_MILLIS = 100;

    private TrialAccess() {}

    /** Returns the login of a user by its certificate. */
    public static AdminLogin login(TrialCertificates certificates, String user) {
        return new AdminLogin(Optional.of(TlsSettings.SYSTEM.trusting(certificates.ca())), "")
                .withCertificate(certificates.certificate(user), certificates.key(user));
    }

    /** Adds root and {@link #USER} with their certificates, and enables authentication. */
    public static void enable(ClusterConnection cluster) {
        Role.Builder role = Role.newBuilder().setName(USER);
        Stream.of(Right.RIGHT_READ, Right.RIGHT_WRITE, Right.RIGHT_CREATE, Right.RIGHT_MANAGE)
                .forEach(right ->
                        role.addGrants(Grant.newBuilder().setRight(right).setPrefix(true)));
        Stream.of(
                        AccessChange.newBuilder().setAddRole(USER),
                        AccessChange.newBuilder().setGrant(role),
                        AccessChange.newBuilder().setAddUser(user(USER).addAddRoles(USER)),
                        AccessChange.newBuilder().setAddUser(user(Policy.ROOT)),
                        AccessChange.newBuilder().setEnable(true))
                .forEach(change -> apply(cluster, change));
    }

    /**
     * Repeats a change while it fails, because the version of a new cluster may not have risen yet, or its leader may
     * change. An attempt that has failed with its leader can still take effect.
     */
    private static void apply(ClusterConnection cluster, AccessChange.Builder change) {
        long began = System.nanoTime();
        while (true) {
            try {
                cluster.changeAccess(change, PATIENCE);
                return;
            } catch (CommandFailedException e) {
                Status status = Status.fromThrowable(e);
                if (String.valueOf(status.getDescription()).endsWith("exists already.")) {
                    return;
                }
                if (status.getCode() != Status.Code.FAILED_PRECONDITION
                        || System.nanoTime() - began > PATIENCE.toNanos()) {
                    throw e;
                }
                ClusterConnection.sleep(POLL_MILLIS);
            }
        }
    }

    private static UserChange.Builder user(String name) {
        return UserChange.newBuilder().setName(name).addAddCertificates("CN=" + name);
    }
}
