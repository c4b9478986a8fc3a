// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.chaos.cluster.Await;
import io.holdfast.chaos.cluster.ClusterClients;
import io.holdfast.chaos.cluster.RawSession;
import io.holdfast.chaos.history.Recorder;
import io.holdfast.chaos.network.ClientProxy;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.lock.SharedLock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Lock that a further client takes while its session rests. The worker's own client is the rival. */
final class IdleLockWorkload implements ScenarioWorkload {
    private static final int STEP_MILLIS = 200;

    /** Steps that last longer than a rest, and than the grace period. */
    private static final int STEPS = 20;

    @Override
    public String description() {
        return "Takes a lock after a long idle time, and then loses its connection without noticing it.";
    }

    @Override
    public List<String> essentialCalls() {
        return List.of("acquire");
    }

    @Override
    public void step(Worker worker) {
        Recorded<SharedLock> rival = worker.open(worker.recorder().worker(), HoldfastClient::lock);
        Optional<RawSession> leader = RawSession.atLeader(worker.program().addresses());
        if (leader.isEmpty()) {
            return;
        }
        leader.get().close();
        try (ClientProxy proxy = new ClientProxy(leader.get().address());
                HoldfastClient client = ClusterClients.builder(proxy.address()).connect()) {
            Recorded<SharedLock> idle = new Recorded<>(
                    client.lock(worker.program().prefix() + rival.key()),
                    rival.key(),
                    new Recorder(worker.recorder().file(), worker.recorder().worker() + ".idle", client::sessionId));
            for (int left = STEPS + worker.choose(STEPS); left > 0; left--) {
                rival.call("locked", SharedLock::locked); // a run needs acknowledged calls at all times
                Await.pause(STEP_MILLIS);
            }
            LockHandle held = idle.call("acquire", SharedLock::acquire);
            proxy.halfOpen();
            for (int left = STEPS; left > 0; left--) {
                compete(rival);
                idle.confirm(held::isHeld);
                Await.pause(STEP_MILLIS);
            }
        }
    }

    private static void compete(Recorded<SharedLock> rival) {
        rival.call("locked", SharedLock::locked);
        rival.attempt("acquire", lock -> Optional.ofNullable(lock.tryAcquire(Duration.ZERO)))
                .ifPresent(held -> {
                    rival.confirm(held::isHeld);
                    rival.run("release", lock -> held.release());
                });
    }
}
