// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.dict;

import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.command.ObjectRef;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.DictCommand;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.protocol.v1.Transaction;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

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
            executor.client()
                    .keeper()
                    .session()
                    .observeReplies((command, reply) -> writes.completed(command, reply, reply.getRevision()));
            return writes;
        });
    }

    /** Returns whether the executor's client has a cache of the dict. */
    static boolean isCached(CommandExecutor executor, ObjectRef dict) {
        return executor.client().state().get(OwnWrites.class) instanceof OwnWrites writes
                && writes.caches.containsKey(dict.id());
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

    /** @param reply null for a step of the branch that has not run */
    private void completed(Command command, @Nullable Reply reply, long revision) {
        if (command.hasDict()) {
            for (Cache cache : caches.getOrDefault(command.getDict().getObject(), List.of())) {
                cache.state()
                        .written(
                                revision,
                                reply != null
                                        && changes(
                                                command.getDict(),
                                                reply,
                                                cache.state().isKnownEmpty()));
                if (reply != null && isEffectUnknown(command.getDict(), reply)) {
                    cache.state().catchUp(revision);
                }
            }
        } else if (command.hasTransaction() && reply != null) {
            Transaction transaction = command.getTransaction();
            boolean succeeded = reply.getTransaction().getSucceeded();
            var run = succeeded ? transaction.getThenList() : transaction.getOtherwiseList();
            var skipped = succeeded ? transaction.getOtherwiseList() : transaction.getThenList();
            var results = reply.getTransaction().getResultsList();
            for (int i = 0; i < Math.min(run.size(), results.size()); i++) {
                completed(run.get(i).getCommand(), results.get(i).getReply(), revision);
            }
            skipped.forEach(step -> completed(step.getCommand(), null, revision));
        } else if (command.hasDelete()) {
            caches.values().stream()
                    .flatMap(List::stream)
                    .filter(cache -> cache.name().equals(command.getDelete().getName()))
                    .forEach(cache -> cache.state().written(revision, reply != null));
        }
    }

    /** Returns whether only the watch can show that a command has changed nothing. */
    private static boolean isEffectUnknown(DictCommand command, Reply reply) {
        return !reply.hasDict() && !command.hasPut() && !command.hasUpdate();
    }

    /** Returns whether a command may have changed the dict. A step that discards its result has an empty reply. */
    static boolean changes(DictCommand command, Reply reply, boolean isKnownEmpty) {
        return switch (command.getOperationCase()) {
            case PUT_IF_ABSENT, REMOVE, REPLACE, POP_ITEM ->
                !reply.hasDict() || reply.getDict().getDone();
            case UPDATE -> command.getUpdate().getEntriesCount() > 0;
            case CLEAR -> !isKnownEmpty;
            default -> true;
        };
    }
}
