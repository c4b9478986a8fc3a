// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.heap.load;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.election.Candidacy;
import io.holdfast.client.election.Leadership;
import io.holdfast.client.election.LeadershipListener;
import io.holdfast.client.election.SharedElection;

/** Elections. */
final class ElectionOperations {
    static final WaitKind WAIT = new WaitKind(
            "ELECTION",
            (holder, name) -> holder.election(name).campaign("holder"),
            (client, name) -> {
                SharedElection<String> election = client.election(name);
                return number -> election.campaignAsync("candidate " + number);
            },
            (client, name) -> client.election(name).inspect().candidates().total(),
            HoldfastClient::delete);

    /** Listener that resigns each term at once. */
    private record Resigning() implements LeadershipListener<String> {
        @Override
        public void onElected(Leadership<String> term) {
            term.resign();
        }

        @Override
        public void onLost(Leadership<String> term) {}
    }

    private ElectionOperations() {}

    static KindOperations all() {
        return new KindOperations("election", WAIT)
                .with(
                        "campaign",
                        context -> any(context)
                                .campaign("v".repeat(context.below(4_000)))
                                .close())
                .with("tryCampaign", context -> {
                    try (Leadership<String> term = any(context).tryCampaign("candidate", context.patience())) {
                        if (term != null) {
                            context.hold();
                        }
                    }
                })
                .with("nominate", context -> {
                    Candidacy candidacy = any(context).nominate("candidate", new Resigning());
                    try {
                        context.hold();
                    } finally {
                        candidacy.close();
                    }
                })
                .with("leader", context -> any(context).leader())
                .with("observe", context -> any(context).observe(leader -> {}).close())
                .with("depose", context -> any(context).depose())
                .with("inspect", context -> any(context).inspect());
    }

    private static SharedElection<String> any(OperationContext context) {
        return context.open(context.name("election"), context.client()::election);
    }
}
