// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.client.object.Guard;
import io.holdfast.protocol.v1.RefusalCode;
import java.io.IOException;

/** Renewal of feeds. All trials use the same feed, because a feed outlives its trial by ten minutes. */
final class SubscribeScript implements Script {
    @Override
    public void run(Trial trial) {
        String subscribe = "subscribe { feed { name: '" + trial.stage().prefix() + "unused/' prefix: true } }";
        Guard stale = trial.staleGuard();
        try (Wire wire = new Wire(trial)) {
            long since = trial.get("subscribe", () -> since(wire, subscribe));
            trial.expect("renew", since, () -> since(wire, subscribe));
            trial.expect(
                    "subscribe with a stale guard",
                    RefusalCode.STALE_TOKEN,
                    () -> wire.command(
                                    "guards { lock: " + stale.lock() + " token: " + stale.token() + " } " + subscribe)
                            .getRefused()
                            .getCode());
        }
    }

    private static long since(Wire wire, String subscribe) throws IOException {
        return wire.command(subscribe).getDone().getSubscribed().getSince();
    }
}
