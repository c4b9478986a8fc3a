// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.dict;

import io.holdfast.client.errors.ResourceExhaustedException;
import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.command.TypedCommand;
import io.holdfast.protocol.Batch;
import io.holdfast.protocol.v1.MapEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Writes many entries. */
record BulkWrites<K, V>(CommandExecutor executor, DictRequests requests, EntryCodec<K, V> codec) {
    /**
     * Returns one command that puts all entries.
     *
     * @throws IllegalArgumentException if there are too many entries or bytes
     */
    TypedCommand<@Nullable Void> update(Map<? extends K, ? extends V> map) {
        List<MapEntry> entries = new ArrayList<>();
        for (Map.Entry<? extends K, ? extends V> each : map.entrySet()) {
            entries.add(codec.entry(each));
        }
        return requests.update(executor.limits().checkedUpdate(entries));
    }

    /** Puts all entries with few commands. It encodes the entries of a command while the previous one is in flight. */
    void putAll(Map<? extends K, ? extends V> map) {
        Batch<MapEntry> batch = executor.limits().batch(Batch.KEYS);
        Runnable awaitPrevious = () -> {};
        for (Map.Entry<? extends K, ? extends V> each : map.entrySet()) {
            List<MapEntry> full = batch.add(codec.entry(each));
            if (!full.isEmpty()) {
                awaitPrevious.run();
                awaitPrevious = send(full);
            }
        }
        awaitPrevious.run();
        List<MapEntry> entries = batch.take();
        if (!entries.isEmpty()) {
            send(entries).run();
        }
    }

    /**
     * Sends the entries, and returns an action that waits for the outcome. If they replace too large values, the action
     * sends each half. No later entries may be in flight then, because a dict keeps the order of insertion.
     */
    private Runnable send(List<MapEntry> entries) {
        Runnable awaitOutcome = executor.begin(requests.update(entries));
        return () -> {
            try {
                awaitOutcome.run();
            } catch (ResourceExhaustedException e) {
                if (!e.bound().equals("weight-per-command") || entries.size() == 1) {
                    throw e;
                }
                send(entries.subList(0, entries.size() / 2)).run();
                send(entries.subList(entries.size() / 2, entries.size())).run();
            }
        };
    }
}
