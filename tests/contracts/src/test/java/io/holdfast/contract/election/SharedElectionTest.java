// SPDX-License-Identifier: Apache-2.0
package io.holdfast.contract.election;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.dict.SharedDict;
import io.holdfast.client.election.Leader;
import io.holdfast.client.election.Leadership;
import io.holdfast.client.election.SharedElection;
import io.holdfast.client.errors.StaleTokenException;
import io.holdfast.client.event.SharedEvent;
import io.holdfast.client.watch.WatchHandle;
import io.holdfast.contract.KindSample;
import io.holdfast.contract.SharedCluster;
import io.holdfast.contract.WaitKind;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests elections on a cluster. */
class SharedElectionTest {
    @RegisterExtension
    static final SharedCluster shared = new SharedCluster();

    static final KindSample<SharedElection<String>> SAMPLE = KindSample.of(
            HoldfastClient::election,
            election -> election.campaign("a").close(),
            WaitKind.granting("ELECTION", (client, other, name) -> {
                SharedElection<String> mine = client.election(name);
                SharedElection<String> theirs = other.election(name);
                Leadership<String> blocker = theirs.campaign("b");
                return new WaitKind.Wait(
                        timeout -> mine.tryCampaign("a", timeout),
                        timeout -> mine.tryCampaignAsync("a", timeout),
                        () -> theirs.inspect().candidates().total(),
                        blocker::resign,
                        result -> result instanceof Leadership<?> term && term.isLeader() ? term.token() : 0,
                        () -> theirs.inspect().token());
            }));

    private final SharedElection<String> mine = shared.client().election(shared.name());
    private final SharedElection<String> theirs = shared.other().election(mine.name());

    @Test
    void deposedLeader_isNotified_andCannotWrite() throws Exception {
        Leadership<String> first = mine.campaign("a");
        CompletableFuture<Leadership<String>> second = theirs.campaignAsync("b");
        SharedEvent guarded = shared.client().newEvent().guardedBy(first.guard());
        guarded.set();

        assertThat(theirs.depose()).isTrue();

        first.awaitEnd();
        assertThat(mine.leader())
                .isEqualTo(
                        new Leader<>("b", second.get().token(), shared.other().sessionId()));
        assertThatThrownBy(guarded::clear).isInstanceOf(StaleTokenException.class);
        assertThatThrownBy(() -> first.proclaim("x")).isInstanceOf(StaleTokenException.class);
        first.close();
        assertThat(second.get().isLeader()).isTrue();
        second.get().close();
        assertThat(mine.leaderAsync().get()).isNull();
    }

    @Test
    void observer_getsEachLeaderAndValue_inOrder() throws Exception {
        BlockingQueue<String> seen = new LinkedBlockingQueue<>();
        Leadership<String> first = mine.campaign("a");
        WatchHandle watch =
                theirs.observe(leader -> seen.add(leader == null ? "none" : leader.value() + leader.session()));
        CompletableFuture<Leadership<String>> second = mine.campaignAsync("c");
        first.proclaim("b");
        first.resign();
        second.get().resign();

        long session = shared.client().sessionId();
        assertThat(List.of(seen.take(), seen.take(), seen.take(), seen.take()))
                .containsExactly("a" + session, "b" + session, "c" + session, "none");
        watch.close();
    }

    @Test
    void deletion_endsTheTerm() throws Exception {
        try (Leadership<String> term = mine.campaign("a")) {
            shared.other().delete(mine.name());
            term.awaitEndAsync().get();
            assertThat(term.isLeader()).isFalse();
        }
    }

    @Test
    void largeValue_isRefused() {
        assertThatThrownBy(() -> mine.campaign("v".repeat(4_096)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("candidate-bytes");
        assertThat(mine.leader()).isNull();
    }

    @Test
    void example_runs() throws Exception {
        HoldfastClient client = shared.client();
        String address;
        // example: election
        SharedElection<String> election = client.election("example/scheduler");
        SharedDict<String, String> plan = client.dict("example/scheduler/plan");
        try (Leadership<String> term = election.campaign("host-1:8080")) { // waits until this client leads
            plan.guardedBy(term.guard()).put("next", "report"); // refused if the term has ended
            term.proclaim("host-1:9090");
            address = election.leader().value(); // in any client
        } // resigns
        // end
        assertThat(address).isEqualTo("host-1:9090");
    }
}
