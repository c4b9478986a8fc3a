// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.admin;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.UnknownFields;
import io.holdfast.protocol.v1.GetUsageRequest;
import io.holdfast.protocol.v1.Outcome;
import io.holdfast.protocol.v1.PrefixUsage;
import io.holdfast.protocol.v1.QuotaChange;
import io.holdfast.protocol.v1.QuotaChanged;
import io.holdfast.protocol.v1.UsageReport;
import io.holdfast.server.gateway.Gateway;
import io.holdfast.server.raft.RaftNode;
import io.holdfast.statemachine.StateCursor;
import io.holdfast.statemachine.access.Policy;
import io.holdfast.statemachine.log.UserRequest;
import java.io.IOException;
import java.util.List;

/** Reports the usage of prefixes, and changes their quotas. The methods block. */
record UsageAdministration(RaftNode raft, Gateway gateway) {
    /** Returns the overview that a user may see, or the usage of a prefix whose right the caller has checked. */
    UsageReport report(Policy policy, long user, GetUsageRequest request) throws IOException {
        requireShort(request.getPrefixBytes().size());
        try (StateCursor state = raft.state().openCursor()) {
            if (state.version() < ClusterVersions.QUOTAS) {
                throw new IOException("usage needs cluster version " + ClusterVersions.QUOTAS + ", but the cluster has "
                        + state.version() + "; upgrade all nodes, and remove max-version from their configuration");
            }
            if (request.hasPrefix()) {
                return state.usage(request.getPrefix(), request.getAfter());
            }
            UsageReport all = state.usage();
            List<PrefixUsage> visible = all.getPrefixesList().stream()
                    .filter(usage -> policy.covers(user, usage.getPrefix()))
                    .toList();
            return all.toBuilder().clearPrefixes().addAllPrefixes(visible).build();
        }
    }

    /** Changes a quota on the leader. The state machine checks the user's right. */
    QuotaChanged change(long user, QuotaChange change) throws IOException {
        if (UnknownFields.areIn(change)) { // all nodes would stop at its entry
            throw new IOException("this release does not support a field of the change");
        }
        requireShort(change.getSet().getPrefixBytes().size()
                + change.getRemoveBytes().size());
        Outcome outcome = gateway.operators()
                .request(UserRequest.newBuilder().setUser(user).setQuota(change))
                .join();
        if (outcome.hasRefused()) {
            throw new IOException(outcome.getRefused().getDetail());
        }
        return QuotaChanged.newBuilder()
                .setRevision(outcome.getDone().getRevision())
                .build();
    }

    private static void requireShort(int prefixBytes) throws IOException {
        if (prefixBytes > Limits.NAME_BYTES) {
            throw new IOException(
                    "the prefix has " + prefixBytes + " bytes, but a name has at most " + Limits.NAME_BYTES);
        }
    }
}
