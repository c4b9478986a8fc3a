// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.power;

import io.holdfast.chaos.cluster.Await;
import io.holdfast.chaos.cluster.ClusterFaultException;
import io.holdfast.chaos.cluster.ClusterPlan;
import io.holdfast.chaos.cluster.PowerLoss;
import io.holdfast.chaos.cluster.ProcessCluster;
import io.holdfast.client.HoldfastClient;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/**
 * All nodes repeatedly lose power at the same moment under load, and their disks lose any subset of the unsynced pages.
 * The cluster serves again by itself, and no acknowledged write is missing. Then synced pages are damaged, and each
 * node refuses to start with them.
 */
public final class PowerLossRun {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final int WORKERS = 4;
    private static final int WRITES_PER_LOSS = 200;

    private final long seed;
    private final int losses;
    private final int damages;
    private final PowerLoss power;

    /**
     * Result of a run.
     *
     * @param violations all violations; empty if there are none
     * @param acknowledged writes that were answered
     * @param lost the effects on the disks
     * @param gaps the number of logs with a gap at their end
     * @param servedAfterMillis for each power loss, the time from the start of the last node to the first answer to a
     *     later write
     * @param refused the number of damaged logs with which a node refused to start
     */
    public record Result(
            List<String> violations,
            long acknowledged,
            PowerLoss.Losses lost,
            long gaps,
            List<Long> servedAfterMillis,
            int refused) {}

    /**
     * @param losses the number of power losses
     * @param damages the number of damaged logs
     */
    public PowerLossRun(long seed, int losses, int damages, PowerLoss power) {
        this.seed = seed;
        this.losses = losses;
        this.damages = damages;
        this.power = power;
    }

    /** Runs it on its own cluster. */
    public Result run() {
        // A local snapshot could cover the damaged entries, and a node would then rightly start.
        ClusterPlan plan =
                ClusterPlan.of(3).shortLived().withSettings("snapshots: {log-bytes: 16MiB, apply-time: 24h}\n");
        try (ProcessCluster cluster = ProcessCluster.start(power.watching(plan));
                HoldfastClient client = HoldfastClient.connect(cluster.addresses())) {
            cluster.keepFolder(true); // shows why a run failed
            Result result = run(cluster, client);
            cluster.keepFolder(!result.violations().isEmpty());
            return result;
        }
    }

    private Result run(ProcessCluster cluster, HoldfastClient client) {
        Load load = new Load(client, seed);
        Random random = new Random(seed);
        List<Long> servedAfter = new ArrayList<>();
        PowerLoss.Losses lost = new PowerLoss.Losses(0, 0, 0);
        for (int i = 0; i < losses; i++) {
            if (i % 3 == 1) { // the next processes must sync the data that the killed ones had not synced
                cluster.kill9All();
                restart(cluster, load.open);
            }
            awaitLoad(load.bulk);
            Await.pause(random.nextInt(1_000));
            cluster.kill9All();
            PowerLoss.Losses now = power.strike(cluster, random);
            lost = lost.plus(now);
            servedAfter.add(restart(cluster, load.open));
            System.out.printf("power loss %d of %d: %s; served after %d ms%n", i + 1, losses, now, servedAfter.get(i));
        }
        List<String> violations = load.stop();
        cluster.nodes().forEach(cluster::awaitCaughtUp);
        cluster.requireEqualHashes();
        long gaps = gaps(cluster);
        int refused = new LogDamage(cluster, random).inflict(damages, violations);
        return new Result(violations, load.acknowledged(), lost, gaps, servedAfter, refused);
    }

    /** Clients that know the expected state. */
    private static final class Load {
        private final List<ClosedLoopWorker> workers = new ArrayList<>();
        private final BulkWriter bulk;
        private final OpenLoopWriter open;
        private final List<Thread> threads;

        /** Starts the clients. */
        Load(HoldfastClient client, long seed) {
            for (int i = 0; i < WORKERS; i++) {
                workers.add(new ClosedLoopWorker(client, "w" + i));
            }
            bulk = new BulkWriter(client, seed);
            open = new OpenLoopWriter(client, "ticks");
            threads = new ArrayList<>(workers.stream().map(Thread::new).toList());
            threads.add(new Thread(bulk));
            threads.forEach(Thread::start);
            open.start();
        }

        /** Stops the clients, and returns the violations. */
        List<String> stop() {
            open.close();
            bulk.stop();
            workers.forEach(ClosedLoopWorker::stop);
            threads.forEach(PowerLossRun::join);
            List<String> violations = new ArrayList<>(bulk.violations());
            workers.forEach(worker -> violations.addAll(worker.violations()));
            return violations;
        }

        long acknowledged() {
            return bulk.acknowledgedCount()
                    + workers.stream()
                            .mapToLong(ClosedLoopWorker::acknowledgedCount)
                            .sum();
        }
    }

    private static void awaitLoad(BulkWriter bulk) {
        long goal = bulk.acknowledgedCount() + WRITES_PER_LOSS;
        Await.answer(
                PATIENCE,
                () -> Optional.of(bulk.acknowledgedCount()).filter(count -> count >= goal),
                () -> "only " + bulk.acknowledgedCount() + " large writes of " + goal + " were acknowledged");
    }

    private static long restart(ProcessCluster cluster, OpenLoopWriter open) {
        cluster.restartAll();
        long at = System.nanoTime();
        long answeredAt = Await.answer(
                PATIENCE,
                () -> Optional.of(open.firstAnswerAfter(at)).filter(answer -> answer > 0),
                () -> "the cluster does not serve: " + cluster.condition() + cluster.endedByThemselves());
        cluster.awaitAllReady();
        return TimeUnit.NANOSECONDS.toMillis(answeredAt - at);
    }

    private static long gaps(ProcessCluster cluster) {
        long gaps = 0;
        for (String node : cluster.nodes()) {
            try {
                gaps += Files.readAllLines(cluster.log(node)).stream()
                        .filter(line -> line.contains("damage=GAP"))
                        .count();
            } catch (IOException e) {
                throw new ClusterFaultException("the log of " + node + " cannot be read: " + e.getMessage(), e);
            }
        }
        return gaps;
    }

    private static void join(Thread thread) {
        Await.until(Duration.ofMinutes(1), () -> !thread.isAlive(), "a worker has not stopped");
    }
}
