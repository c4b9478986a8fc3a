// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.chaos.history.Recorder;
import io.holdfast.chaos.http.HttpSession;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.queue.SharedQueue;

/** Queue whose only consumer is killed while it waits. The rules of queues judge its history. */
public final class AbandonedQueue {

    private static final String KEY = "queue/abandoned-by-";

    private final Recorded<SharedQueue<Long>> queue;

    /** Opens the queue of the consumer's process. */
    public AbandonedQueue(HoldfastClient client, String prefix, String process, Recorder recorder) {
        String key = KEY + process;
        queue = new Recorded<>(client.queue(prefix + key, Long.class), key, recorder);
    }

    /** Begins a take, and returns the size of the queue once the take waits in the cluster. */
    long beginTake() {
        var _ = queue.object().takeAsync();
        return queue.object().size();
    }

    /** Begins to wait over HTTP, where only a delivery returns to its queue. */
    static void beginReceive(HttpSession session, String prefix, String process) {
        String name = "'name':'" + prefix + KEY + process + "'";
        session.command("objects/open", name + ",'parameters':{'queue':{}}").ok();
        session.beginWait("queue/get", name + ",'deliver':true,'timeout':'forever'");
    }

    /** Puts an item, and drains the queue. Returns whether the waiting consumer had taken the item in between. */
    public boolean putAndDrain() {
        queue.run("put", object -> object.put(1L), 1L);
        boolean isTaken = queue.object().isEmpty();
        queue.call("drain", QueueWorkload::drain);
        return isTaken;
    }
}
