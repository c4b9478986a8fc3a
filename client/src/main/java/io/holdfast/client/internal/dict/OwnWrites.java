// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.dict;

import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.command.ObjectRef;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Transaction;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Reports the writes of a client to the caches of the dicts that they concern. It sees each reply before any caller,
 * whichever instance or method has sent the command. This class is thread-safe.
 */
final class OwnWrites {
    private final Map<Long, List<Cache>> caches = new ConcurrentHashMap<>();

    private record Cache(String name, CacheState<?, ?> state) {}

    private OwnWrites() {}

    /** Returns the instance of the executor's client. */
    static OwnWrites of(CommandExecutor executor) {
        return executor.client().state(OwnWrites.class, () -> {
            OwnWrites writes = new OwnWrites();
            executor.client().keeper().session().observeReplies(writes::completed);
            return writes;
        });
    }

    void add(ObjectRef dict, CacheState<?, ?> state) {
        caches.merge(
                dict.id(),
                List.of(new Cache(dict.name(), state)),
                (known, added) -> Stream.concat(known.stream(), added.stream()).toList());
    }

    void remove(ObjectRef dict, CacheState<?, ?> state) {
        caches.computeIfPresent(dict.id(), (id, known) -> {
            List<Cache> others =
                    known.stream().filter(cache -> !cache.state().equals(state)).toList();
            return others.isEmpty() ? null : others;
        });
    }

    private void completed(Command command, long revision) {
        if (command.hasDict()) {
            written(command.getDict().getObject(), revision);
        } else if (command.hasTransaction()) {
            // A step of the branch that has not run only makes the next read wait for this revision.
            Transaction transaction = command.getTransaction();
            transaction.getThenList().forEach(step -> completed(step.getCommand(), revision));
            transaction.getOtherwiseList().forEach(step -> completed(step.getCommand(), revision));
        } else if (command.hasDelete()) {
            caches.values().stream()
                    .flatMap(List::stream)
                    .filter(cache -> cache.name().equals(command.getDelete().getName()))
                    .forEach(cache -> cache.state().written(revision));
        }
    }

    private void written(long dict, long revision) {
        for (Cache cache : caches.getOrDefault(dict, List.of())) {
            cache.state().written(revision);
        }
    }
}
