// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.fault;

import io.grpc.ManagedChannel;
import io.holdfast.chaos.checker.LivenessChecker;
import io.holdfast.chaos.cluster.Await;
import io.holdfast.chaos.cluster.RawSession;
import io.holdfast.chaos.testbed.Capability;
import io.holdfast.chaos.testbed.Testbed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/** Expiry of many sessions in the same moment. */
final class SessionStormFault implements Fault {

    @Override
    public String description() {
        return "Opens 5,000 sessions, and closes all their connections at once.";
    }

    @Override
    public Capability needs() {
        return Capability.CLIENTS;
    }

    @Override
    public Evidence inject(Testbed bed) {
        String leader = leaderAddress(bed);
        List<RawSession> sessions = new ArrayList<>();
        AtomicLong used = new AtomicLong();
        for (int i = 0; i < 20; i++) {
            ManagedChannel channel = RawSession.channel(leader);
            List<RawSession> group =
                    Stream.generate(() -> new RawSession(channel)).limit(250).toList();
            sessions.addAll(group);
            // The grace period applies only to sessions that have sent a request.
            group.stream()
                    .filter(session -> session.awaitWelcome(Duration.ofSeconds(5)))
                    .forEach(session -> session.read(0, refusal -> used.incrementAndGet()));
        }
        bed.linger(500, 500);
        sessions.forEach(RawSession::close);
        bed.linger(2_000, 2_000);
        bed.endure();
        return new Evidence(used.get() >= 1_000, used + " sessions lost their connections");
    }

    /** Finds the leader as a client does, because the user may run the cluster. */
    static String leaderAddress(Testbed bed) {
        try (RawSession probe = Await.answer(
                LivenessChecker.BOUND,
                () -> RawSession.atLeader(bed.clients().addresses()),
                () -> "no node opens a session")) {
            return probe.address();
        }
    }
}
