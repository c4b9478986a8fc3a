// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.chaos.cluster.Await;
import io.holdfast.chaos.history.Recorder;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.dict.SharedDict;
import io.holdfast.client.errors.ObjectDeletedException;
import io.holdfast.client.event.SharedEvent;
import java.util.List;
import java.util.Objects;

/**
 * Follows the life of an anonymous object. An object that is deleted early causes an unexpected exception, and one that
 * is never deleted causes a call that hangs.
 */
final class HandleWorkload implements Workload {

    private final OpenObjects<SharedDict<Long, SharedEvent>> dicts = new OpenObjects<>(HoldfastClient::dict);

    @Override
    public String description() {
        return "Nests an anonymous object, ends its session, and waits until it is reclaimed.";
    }

    @Override
    public List<String> essentialCalls() {
        return List.of("reclaim");
    }

    @Override
    public void step(Worker worker) {
        Await.pause(worker.choose(2_000)); // a new client costs as much as hundreds of calls
        Recorded<SharedDict<Long, SharedEvent>> dict = dicts.get(worker, "nested");
        long key = worker.program().unique();
        Recorder otherSession =
                new Recorder(dict.recorder().file(), dict.recorder().worker(), () -> 0);
        if (new Recorded<>(dict.key(), dict.key(), otherSession)
                .succeeds("create", name -> create(worker.program(), name, key), key)) {
            SharedEvent nested = dict.call(
                    "get",
                    object -> Objects.requireNonNull(object.getOrThrow(key), "the nested object was deleted"),
                    key);
            dict.call("use", object -> nested.isSet(), nested.id());
            dict.run("remove", object -> object.remove(key), key);
            dict.run("reclaim", object -> awaitDeletion(nested), nested.id());
        }
    }

    private static boolean create(WorkloadProgram program, String dict, long key) {
        try (HoldfastClient owner = program.connect("owner")) {
            long session = owner.sessionId();
            try {
                owner.dict(program.prefix() + dict).put(key, owner.newEvent());
                return true;
            } catch (ObjectDeletedException e) {
                if (owner.sessionId() == session) {
                    throw e;
                }
                return false; // the object ended with its session
            }
        }
    }

    private static void awaitDeletion(SharedEvent nested) {
        try {
            while (true) {
                nested.isSet();
                Await.pause(100);
            }
        } catch (ObjectDeletedException expected) {
            // The object is reclaimed.
        }
    }
}
