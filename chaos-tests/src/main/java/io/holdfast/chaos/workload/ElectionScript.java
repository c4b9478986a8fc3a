// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.election.Leader;
import io.holdfast.client.election.Leadership;
import io.holdfast.client.election.SharedElection;
import io.holdfast.client.errors.StaleTokenException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/** Campaigns with a timeout, proclaims, deposes and resigns. */
final class ElectionScript implements Script {

    @Override
    public void run(Trial trial) {
        SharedElection<String> election = trial.create(HoldfastClient::newElection);
        List<Leadership<String>> terms = new ArrayList<>();
        trial.expect("campaign", () -> terms.add(election.campaign("a")), "a", () -> value(election));
        Leadership<String> term = terms.get(0);
        trial.timesOut("campaign with a timeout", null, () -> election.tryCampaign("b", Trial.SHORT));
        trial.expect("inspect", term.token(), () -> election.inspect().token());
        trial.expect("proclaim", () -> term.proclaim("c"), "c", () -> value(election));
        Future<Leadership<String>> next = trial.get("campaign again", () -> election.campaignAsync("d"));
        trial.expect("depose", election::depose, "d", () -> value(election));
        trial.refuses("proclaim after the term", StaleTokenException.class, () -> term.proclaim("e"));
        trial.expect("resign", () -> next.get().resign(), null, election::leader);
    }

    private static @Nullable String value(SharedElection<String> election) {
        Leader<String> leader = election.leader();
        return leader == null ? null : leader.value();
    }
}
