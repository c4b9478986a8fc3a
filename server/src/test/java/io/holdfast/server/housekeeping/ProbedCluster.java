// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.housekeeping;

import io.holdfast.protocol.v1.PreVoteRequest;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.apache.ratis.server.protocol.TermIndex;

/**
 * Simulated cluster of a leader (node 0) and the probes of its followers. Time continues while a follower waits for
 * pre-votes.
 */
final class ProbedCluster {
    private static final int ELECTION_MIN_MILLIS = 500;
    private static final int HEARTBEAT_MILLIS = 250;
    private static final int TICK_MILLIS = 25;
    private static final int SLOWEST_ANSWER_MILLIS = 60;

    private final Random random;
    private final List<Follower> followers;
    private final List<Integer> candidates = new ArrayList<>();
    private final boolean[] crashed;
    private final boolean[][] reset;
    private Runnable everyMilli = () -> {};
    private boolean steppedDown;
    private boolean dropsPackets;
    private long now;

    ProbedCluster(int members, Random random) {
        this.random = random;
        this.crashed = new boolean[members];
        this.reset = new boolean[members][members];
        this.followers = IntStream.range(1, members).mapToObj(Follower::new).toList();
    }

    /** Returns the nodes that stood for election, in order. */
    List<Integer> candidates() {
        return candidates;
    }

    /** Runs an action before each simulated millisecond, to change links. */
    void everyMilli(Runnable change) {
        everyMilli = change;
    }

    void crash(int node) {
        crashed[node] = true;
    }

    /** Ends the heartbeats of the leader, which still accepts connections. */
    void stepDown() {
        steppedDown = true;
    }

    /** Makes failed links and nodes silent, so that they refuse no connection. */
    void dropPackets(boolean drops) {
        dropsPackets = drops;
    }

    /** Makes the link between two nodes refuse and reset connections, or work again. */
    void setReset(int a, int b, boolean isReset) {
        reset[a][b] = isReset;
        reset[b][a] = isReset;
    }

    void setLastLogIndex(int node, long index) {
        followers.get(node - 1).lastLogIndex = index;
    }

    /** Advances the time, until a node stands for election or the time is over. */
    void run(long millis) {
        long end = now + millis;
        while (now < end && candidates.isEmpty()) {
            pass(TICK_MILLIS);
            followers.stream().filter(follower -> !crashed[follower.number]).forEach(follower -> follower.probe.tick());
        }
    }

    private void pass(int millis) {
        for (int i = 0; i < millis; i++) {
            everyMilli.run();
            now++;
            followers.forEach(Follower::receive);
        }
    }

    private boolean isConnected(int a, int b) {
        return !crashed[a] && !crashed[b] && !reset[a][b];
    }

    private final class Follower implements LeaderProbe.Follower {
        private final int number;
        private final int phase = random.nextInt(HEARTBEAT_MILLIS);
        private final LeaderProbe probe = new LeaderProbe(
                Duration.ofMillis(ELECTION_MIN_MILLIS),
                Duration.ofMillis(ELECTION_MIN_MILLIS).multipliedBy(2),
                this);
        private long lastHeartbeat;
        private long lastLogIndex = 1;

        Follower(int number) {
            this.number = number;
        }

        void receive() {
            if ((now + phase) % HEARTBEAT_MILLIS == 0 && isConnected(0, number) && !steppedDown) {
                lastHeartbeat = now;
            }
        }

        @Override
        public String id() {
            return "n" + number;
        }

        @Override
        public LeaderProbe.Silence silence() {
            return new LeaderProbe.Silence(
                    "n0", InetSocketAddress.createUnresolved("n0", 1), now - lastHeartbeat, number - 1, reset.length);
        }

        @Override
        public TermIndex lastEntry() {
            return TermIndex.valueOf(1, lastLogIndex);
        }

        @Override
        public boolean isRefusedBy(LeaderProbe.Silence leader) {
            return !dropsPackets && !isConnected(0, number);
        }

        @Override
        public LeaderProbe.Reply roleOf(LeaderProbe.Silence leader) {
            if (!isConnected(0, number)) {
                return LeaderProbe.Reply.NONE;
            }
            return steppedDown ? LeaderProbe.Reply.STEPPED_DOWN : LeaderProbe.Reply.LEADS;
        }

        @Override
        public boolean isGranted(PreVoteRequest request, int needed) {
            pass(random.nextInt(SLOWEST_ANSWER_MILLIS));
            long granted = followers.stream()
                    .filter(other -> other != this && isConnected(number, other.number))
                    .filter(other -> other.probe.grants(request))
                    .count();
            pass(random.nextInt(SLOWEST_ANSWER_MILLIS));
            return granted >= needed;
        }

        @Override
        public void suspect(String leader) {}

        @Override
        public void stand(LeaderProbe.Silence against) {
            candidates.add(number);
        }
    }
}
