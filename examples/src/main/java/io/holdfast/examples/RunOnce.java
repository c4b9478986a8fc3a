// SPDX-License-Identifier: Apache-2.0
package io.holdfast.examples;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.dict.SharedDict;
import io.holdfast.client.lock.LockHandle;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** Runs a scheduled job on one machine of a fleet. If the job fails there, the next machine runs it. */
public final class RunOnce {
    private RunOnce() {}

    public static void main(String[] args) throws InterruptedException {
        String addresses = args.length > 0 ? args[0] : "127.0.0.1:4501,127.0.0.1:4502,127.0.0.1:4503";
        // In a fleet, each machine has its own scheduler, and passes the time for which the run was planned.
        Instant planned = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        for (int machine = 1; machine <= 3; machine++) {
            boolean isBroken = machine == 1;
            try (HoldfastClient client = HoldfastClient.connect(addresses)) {
                boolean ran = runOnce(client, "report", planned, () -> makeReport(isBroken));
                System.out.println("machine " + machine + (ran ? " has made the report" : " has nothing to do"));
            } catch (IllegalStateException e) {
                System.out.println("machine " + machine + " has failed: " + e.getMessage());
            }
        }
    }

    /** Runs the job unless a machine has finished this run of it. Waits while another machine runs it. */
    private static boolean runOnce(HoldfastClient client, String name, Instant planned, Runnable job)
            throws InterruptedException {
        SharedDict<Instant, Boolean> finished = client.dict("jobs/" + name + "/finished", Instant.class, Boolean.class);
        try (LockHandle held = client.locks("jobs").get(name).acquire()) {
            if (finished.containsKey(planned)) {
                return false;
            }
            job.run();
            finished.guardedBy(held).put(planned, true, Duration.ofDays(7));
            return true;
        }
    }

    private static void makeReport(boolean isBroken) {
        if (isBroken) {
            throw new IllegalStateException("no space for the report");
        }
    }
}
