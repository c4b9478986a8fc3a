// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.session;

import static io.holdfast.client.internal.transport.Route.direct;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.internal.transport.Route;
import io.holdfast.protocol.v1.Member;
import io.holdfast.protocol.v1.Welcome;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LeaderCandidatesTest {
    private final LeaderCandidates candidates = new LeaderCandidates(List.of("a:1", "b:1"));

    @Test
    void addresses_areTriedInTurn_learnedOnesToo() {
        candidates.learn(List.of(Member.newBuilder().setAddress("c:1").build()));
        assertThat(List.of(
                        candidates.next(0).toString(),
                        candidates.next(0).toString(),
                        candidates.next(0).toString(),
                        candidates.next(0).toString()))
                .containsExactly("a:1", "b:1", "c:1", "a:1");
    }

    @Test
    void hint_isTriedNext_once() {
        candidates.hint(direct("b:1"));
        assertThat(candidates.hasHint(0)).isTrue();
        assertThat(candidates.next(0).toString()).isEqualTo("b:1");
        assertThat(candidates.hasHint(0)).isFalse();
        assertThat(candidates.next(0).toString()).isEqualTo("a:1");
    }

    @Test
    void suspects_arePassedOver_untilTheTimeIsOver() {
        candidates.suspect(direct("a:1"), 0);
        assertThat(candidates.next(1).toString()).isEqualTo("b:1");
        assertThat(candidates.next(1).toString()).isEqualTo("b:1");
        assertThat(candidates.next(Duration.ofSeconds(2).toNanos()).toString()).isEqualTo("a:1");
    }

    @Test
    void hintToASuspect_isFollowed_butNotAtOnce() {
        candidates.hint(direct("a:1"));
        candidates.suspect(direct("a:1"), 0);
        assertThat(candidates.next(1).toString())
                .as("what was said before it failed")
                .isEqualTo("b:1");
        candidates.hint(direct("a:1"));
        assertThat(candidates.hasHint(1)).isFalse();
        assertThat(candidates.next(1).toString()).isEqualTo("a:1");
    }

    @Test
    void allSuspects_areTriedNevertheless() {
        candidates.suspect(direct("a:1"), 0);
        candidates.suspect(direct("b:1"), 0);
        assertThat(List.of(candidates.next(1).toString(), candidates.next(1).toString()))
                .containsExactlyInAnyOrder("a:1", "b:1");
    }

    @Test
    void searchAfterAConnection_beginsAtTheFollowerWithTheSmallestName() {
        LeaderCandidates inside = new LeaderCandidates(List.of("n3:1", "n2:1", "n1:1"));
        for (List<String> pair : List.of(List.of("n1", "n2"), List.of("n3", "n1"), List.of("n2", "n1"))) {
            inside.welcomed(direct(pair.get(0) + ":1"), welcome(pair.get(0)));
            inside.disconnected(0);
            assertThat(inside.next(0)).isEqualTo(direct(pair.get(1) + ":1"));
        }
    }

    // ---- a client that has only the address of a balancer

    private static final Route BALANCER = direct("lb:1");
    private static final long SILENT = Duration.ofMillis(500).toNanos();
    private static final List<Member> MEMBERS = Stream.of("n1", "n2", "n3")
            .map(node ->
                    Member.newBuilder().setNode(node).setAddress(node + ":1").build())
            .toList();

    private final LeaderCandidates outside = new LeaderCandidates(List.of("lb:1"));
    private long now;

    private static Welcome welcome(String node) {
        return Welcome.newBuilder()
                .setNode(node)
                .addAllMembers(MEMBERS)
                .setRelays(true)
                .build();
    }

    /** Makes an attempt that ends without a connection after some time. */
    private Route fail(long nanos) {
        Route route = outside.next(now);
        now += nanos;
        outside.suspect(route, now);
        outside.notReached(route, now);
        return route;
    }

    /** Makes an attempt that the balancer passes to a follower. Returns whether its report is of use. */
    private boolean askFollower(String leader, boolean relays) {
        assertThat(outside.next(now)).isEqualTo(BALANCER);
        outside.learn(MEMBERS);
        return outside.reported(leader, BALANCER, relays, now);
    }

    private void connectThroughRelay() {
        askFollower("n3:1", true);
        assertThat(fail(SILENT)).isEqualTo(direct("n3:1"));
        askFollower("n3:1", true);
        Route relayed = outside.next(now);
        assertThat(relayed).isEqualTo(new Route("n3:1", "lb:1"));
        outside.welcomed(relayed, welcome("n3"));
    }

    @Test
    void unreachableLeader_isReachedThroughARelay_andItsSuccessorAtOnce() {
        connectThroughRelay();
        outside.disconnected(now);

        askFollower("n2:1", true);

        assertThat(outside.next(now)).isEqualTo(new Route("n2:1", "lb:1"));
        assertThat(outside.routes().toFollowers())
                .containsExactly(new Route("n1:1", "lb:1"), new Route("n2:1", "lb:1"));
    }

    @Test
    void unreachableLeader_isNotTriedAgain_afterTheBalancerHasLedToIt() {
        askFollower("n3:1", true);
        fail(SILENT);
        outside.welcomed(outside.next(now), welcome("n3"));
        outside.disconnected(now);

        askFollower("n3:1", true);

        assertThat(outside.next(now)).isEqualTo(new Route("n3:1", "lb:1"));
    }

    @Test
    void leader_isReachedThroughARelay_afterItsConnectionHasEndedEarly() {
        outside.welcomed(BALANCER, welcome("n3"));
        outside.suspect(BALANCER, now);
        outside.disconnected(now);

        outside.returnToLeader();

        assertThat(outside.next(now)).isEqualTo(new Route("n3:1", "lb:1"));
    }

    @Test
    void leaderBehindABalancer_getsTwoAttemptsInARow_afterItsConnectionHasBroken() {
        Route relayed = new Route("n3:1", "lb:1");
        for (Route session : List.of(BALANCER, relayed)) {
            outside.welcomed(session, welcome("n3"));
            outside.disconnected(now);

            outside.returnToLeader();

            assertThat(List.of(fail(SILENT), fail(SILENT))).containsOnly(relayed);
            assertThat(outside.next(now)).isNotEqualTo(relayed);
        }
    }

    @Test
    void leaderBehindABalancer_getsAThirdAttempt_afterOneUnprovenAddress() {
        Route relayed = new Route("n3:1", "lb:1");
        outside.welcomed(outside.next(now), welcome("n3"));
        outside.disconnected(now);
        outside.returnToLeader();

        assertThat(List.of(fail(SILENT), fail(SILENT), fail(SILENT), fail(SILENT)))
                .containsExactly(relayed, relayed, Route.direct("n1:1"), relayed);
        assertThat(List.of(fail(SILENT), fail(SILENT), fail(SILENT))).doesNotContain(relayed);
    }

    @Test
    void relays_areNotPreferred_afterAMemberWasReachedDirectly() {
        connectThroughRelay();
        outside.welcomed(direct("n1:1"), welcome("n1"));

        outside.reported("n2:1", direct("n1:1"), true, now);

        assertThat(outside.next(now)).isEqualTo(direct("n2:1"));
    }

    @Test
    void withoutRelays_theBalancerIsAskedAgain() {
        askFollower("n3:1", false);
        fail(SILENT);
        for (int i = 0; i < 10; i++) {
            assertThat(askFollower("n3:1", false)).isFalse();
            now += SILENT / 2;
        }
    }

    @Test
    void withoutRelays_aLeaderThatFailedOnce_isTriedAgain_butRarely() {
        askFollower("n3:1", false);
        for (int retry = 0; retry < 3; retry++) {
            assertThat(fail(SILENT)).isEqualTo(direct("n3:1"));
            int reports = 1;
            while (reports < 100 && !askFollower("n3:1", false)) {
                now += SILENT / 2;
                reports++;
            }
            assertThat(reports).isBetween(10, 20);
        }
    }

    @Test
    void failingRelay_doesNotReplaceTheDirectRouteForEver() {
        askFollower("n3:1", true);
        fail(SILENT);
        now += 10 * SILENT;
        askFollower("n3:1", true);
        assertThat(fail(SILENT)).isEqualTo(new Route("n3:1", "lb:1"));

        outside.reported("n3:1", BALANCER, true, now);

        assertThat(outside.next(now)).isEqualTo(direct("n3:1"));
    }

    @Test
    void silentAddresses_getAtMostHalfOfTheTime() {
        outside.learn(MEMBERS);
        long wasted = 0;
        for (int i = 0; i < 1_000; i++) {
            Route route = outside.next(now);
            long took = route.equals(BALANCER) ? SILENT / 10 : SILENT;
            wasted += route.equals(BALANCER) ? 0 : took;
            now += took;
            outside.suspect(route, now);
            outside.notReached(route, now);
        }
        assertThat(wasted).isPositive().isLessThanOrEqualTo(now / 2 + SILENT);
    }

    @Test
    void leaderThatTheBalancerChose_isNamedInLaterConnections() {
        outside.welcomed(BALANCER, welcome("n2"));

        assertThat(outside.routes().toLeader()).isEqualTo(new Route("n2:1", "lb:1"));
        assertThat(outside.routes().forReads()).containsExactly(BALANCER);
        assertThat(outside.routes().reserveForReads()).startsWith(BALANCER, new Route("n1:1", "lb:1"));
    }

    @Test
    void relayToANewLeader_isRepeatedOnce() {
        outside.reported("n1:1", BALANCER, true, 0);
        outside.notReached(outside.next(0), 0);
        outside.welcomed(BALANCER.onTo("n1:1"), welcome("n1"));
        Route relayed = BALANCER.onTo("n2:1");

        outside.reported("n2:1", BALANCER, true, 0);

        for (int attempt = 0; attempt < 2; attempt++) {
            assertThat(outside.next(0)).isEqualTo(relayed);
            outside.suspect(relayed, 0);
        }
        assertThat(outside.next(0).isRelayed()).isFalse();
    }

    @Test
    void leaderAtItsOwnAddress_needsNoRelays() {
        outside.welcomed(direct("n2:1"), welcome("n2"));

        assertThat(outside.routes().toLeader()).isEqualTo(direct("n2:1"));
        assertThat(outside.routes().toFollowers()).containsExactly(direct("n1:1"), direct("n3:1"));
        assertThat(outside.routes().forReads()).hasSize(4);
    }
}
