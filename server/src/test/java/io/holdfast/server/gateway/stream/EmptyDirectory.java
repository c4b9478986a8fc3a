// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.stream;

import io.holdfast.protocol.v1.Member;
import io.holdfast.protocol.v1.NotLeader;
import java.util.List;

/** Directory without members and without a leader. */
class EmptyDirectory implements ClusterDirectory {
    @Override
    public String cluster() {
        return "";
    }

    @Override
    public List<Member> members() {
        return List.of();
    }

    @Override
    public boolean isElecting() {
        return false;
    }

    @Override
    public NotLeader hint() {
        return NotLeader.getDefaultInstance();
    }
}
