// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.admin;

import io.holdfast.server.access.Authenticator;
import io.holdfast.server.access.NodePolicy;
import io.holdfast.server.audit.AuditLog;
import io.holdfast.server.tls.NodeTls;

/** Parts of a node that protect all its ports. */
public record NodeSecurity(NodeTls tls, NodePolicy policy, Authenticator authenticator, AuditLog audit)
        implements AutoCloseable {
    /** Returns the guard for the calls of the client port. */
    public CallGuard guard() {
        return new CallGuard(policy, authenticator, audit);
    }

    @Override
    public void close() {
        authenticator.close();
        audit.close();
    }
}
