// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import static io.holdfast.chaos.workload.Wire.to;

import io.holdfast.chaos.cluster.Await;
import io.holdfast.client.barrier.SharedBarrier;
import io.holdfast.client.lock.LockOptions;
import io.holdfast.client.lock.RLockOptions;
import io.holdfast.client.lock.SharedCondition;
import io.holdfast.client.lock.SharedLock;
import io.holdfast.client.lock.SharedMutex;
import io.holdfast.client.lock.SharedRLock;
import io.holdfast.client.object.Guard;
import io.holdfast.protocol.v1.RefusalCode;
import java.util.List;

/** Lets a second session use guards where the Java client has none, release locks, and expire with locks. */
final class StrangerScript implements Script {

    /** Maximum number of polls for the expiry. After a failover, it comes only with the TTL of the session. */
    private static final int POLLS = 30;

    @Override
    public void run(Trial trial) {

        SharedLock lock = trial.create(client -> client.newLock(LockOptions.DEFAULT.lockDelay(Trial.LONG)));
        SharedRLock rlock = trial.create(client -> client.newRLock(RLockOptions.DEFAULT.lockDelay(Trial.LONG)));
        SharedLock unowned = trial.create(client -> client.newLock(LockOptions.DEFAULT.ownedByNobody()));
        try (Wire wire = new Wire(trial)) {
            guards(trial, wire, lock);
            trial.expect("acquire without an owner", true, unowned::tryLock);
            trial.expect(
                    "release as a stranger",
                    () -> wire.command(to("lock", unowned, "release {}")),
                    false,
                    unowned::isLocked);
            for (SharedMutex mutex : List.of(lock, rlock)) {
                trial.expect("acquire", () -> wire.command(to("lock", mutex, "acquire {}")), false, mutex::tryLock);
            }
        }
        for (int i = 0; i < POLLS && trial.get("await the expiry", () -> lock.isLocked() || rlock.isLocked()); i++) {
            Await.pause(100);
        }
        trial.expect("acquire during the delay", false, () -> lock.tryLock() || rlock.tryLock());
    }

    private static void guards(Trial trial, Wire wire, SharedLock lock) {
        SharedCondition condition = trial.create(client -> lock.newCondition());
        SharedBarrier barrier = trial.create(client -> client.newBarrier(2));
        Guard stale = trial.staleGuard();
        String guard = "guards { lock: " + stale.lock() + " token: " + stale.token() + " } ";
        for (String command : List.of(
                to("lock", lock, "acquire {}"),
                to("condition", condition, "notify { all: true }"),
                to("barrier", barrier, "abort {}"),
                "open { name: '" + trial.newName() + "' parameters { event {} } }",
                "create { parameters { event {} } }",
                "delete { name: '" + trial.newName() + "' }",
                "expire { name: '" + trial.newName() + "' }",
                to("election", lock, "resign {}"),
                to("drop", lock, ""),
                to("retain", lock, ""),
                "cancel { sequence: 1 }")) {
            trial.expect(
                    command.substring(0, command.indexOf(' ')) + " with a stale guard",
                    RefusalCode.STALE_TOKEN,
                    () -> wire.command(guard + command).getRefused().getCode());
        }
    }
}
