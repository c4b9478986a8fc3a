// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.chaos.history.RunKeys;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.election.Candidacy;
import io.holdfast.client.election.Leadership;
import io.holdfast.client.election.LeadershipListener;
import io.holdfast.client.election.SharedElection;
import io.holdfast.client.value.SharedValue;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;

/** Campaigns in both forms, and updates a register that the token of the term guards. */
final class ElectionWorkload implements Workload {

    private final OpenObjects<SharedElection<String>> elections = new OpenObjects<>(HoldfastClient::election);
    private final OpenObjects<SharedValue<Long>> registers = CounterWorkload.counters();

    /** Records the calls for one candidacy, and passes its terms to the worker. */
    private record Listener(Recorded<?> election, long candidacy, BlockingQueue<Leadership<String>> terms)
            implements LeadershipListener<String> {
        @Override
        public void onElected(Leadership<String> term) {
            election.recorder().note(election.key(), "on-elected", "", candidacy, term.token());
            terms.add(term);
        }

        @Override
        public void onLost(Leadership<String> term) {
            election.recorder().note(election.key(), "on-lost", "", candidacy, term.token());
        }

        @Override
        public void onFailure(RuntimeException cause) {
            election.recorder().note(RunKeys.ERROR, "nominate", cause.toString());
        }
    }

    @Override
    public String description() {
        return "Campaigns with and without a listener, and writes a register under the token of each term.";
    }

    @Override
    public List<String> essentialCalls() {
        return List.of("campaign", "leads", "write");
    }

    @Override
    public void step(Worker worker) {
        Recorded<SharedElection<String>> election = elections.get(worker, "leader");
        Recorded<SharedValue<Long>> register =
                new Recorded<>(registers.get(worker, "register").object(), election.key(), worker.recorder());
        long number = worker.program().unique();
        if (worker.oneIn(4)) {
            nominate(worker, election, register, number);
            return;
        }
        Leadership<String> term = election.call(
                "campaign",
                object -> {
                    Future<Leadership<String>> won = object.campaignAsync("candidate");
                    // The answer to this query proves that the cluster has received the campaign.
                    CompletableFuture<?> _ = object.leaderAsync()
                            .thenRun(() -> worker.recorder().note(election.key(), "queued", "", number));
                    return won.get();
                },
                number);
        lead(worker, election, register, term);
    }

    private static void nominate(
            Worker worker,
            Recorded<SharedElection<String>> election,
            Recorded<SharedValue<Long>> register,
            long number) {
        Listener listener = new Listener(election, number, new LinkedBlockingQueue<>());
        Candidacy candidacy = election.object().nominate("candidate", listener);
        try {
            for (int terms = 1 + worker.choose(2); terms > 0; terms--) {
                lead(worker, election, register, election.call("next-term", object -> {
                    Leadership<String> term = listener.terms().take();
                    object.leader(); // the rules take each call that succeeds for an answer of the cluster
                    return term;
                }));
            }
        } finally {
            candidacy.close();
            worker.recorder().note(election.key(), "closed", "", number);
        }
    }

    private static void lead(
            Worker worker,
            Recorded<SharedElection<String>> election,
            Recorded<SharedValue<Long>> register,
            Leadership<String> term) {
        try {
            confirm(election, term);
            long next = register.call("read", SharedValue::get) + 1;
            worker.hold();
            confirm(election, term);
            register.run("write", value -> value.guardedBy(term.guard()).set(next), term.token(), next);
            confirm(election, term);
        } finally {
            term.resign();
        }
        if (worker.oneIn(10)) {
            register.run("late-write", value -> value.guardedBy(term.guard()).set(0L), term.token());
        }
    }

    /** Notes a time before and a time after an instant at which the client calls itself the leader. */
    private static void confirm(Recorded<?> election, Leadership<String> term) {
        long before = System.nanoTime();
        if (term.isLeader()) {
            election.recorder().noteAt(before, election.key(), "leads", "", term.token());
            election.recorder().note(election.key(), "has-led", "", term.token());
        }
    }
}
