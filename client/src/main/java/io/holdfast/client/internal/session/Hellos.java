// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.session;

import io.holdfast.client.internal.concurrent.Timeouts;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.Hello;
import io.holdfast.protocol.v1.SessionKey;

/** Builds the first frame of a connection, which resumes the current session or opens it. */
final class Hellos {
    private Hellos() {}

    static Hello of(SessionKeeper keeper) {
        SessionOptions options = keeper.options();
        Session session = keeper.current();
        Hello.Builder hello = Hello.newBuilder()
                .setVersion(1)
                .setClientName(options.clientName())
                .setHost(options.hostName())
                .setTtlMillis(Timeouts.millis(options.ttl()))
                .setAcknowledgesAtOnce(true)
                .setAcceptsNotices(true)
                .setCluster(keeper.cluster().id());
        SessionKey key = session.key();
        SessionKey lost = session.lost();
        if (key != null) {
            hello.setResume(key);
        } else if (lost != null) {
            hello.setLostSession(lost).addAllLostReceived(session.lostReceived());
            keeper.keptTags().stream().limit(Limits.KEPT_TAGS).forEach(hello::addKeptTags);
        }
        return hello.build();
    }
}
