// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.client.dict.CachedDict;
import io.holdfast.client.dict.SharedDict;
import io.holdfast.client.watch.Baseline;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads a growing dict from a cache. The worker keeps a cache for some steps, also after the epoch of its dict. */
final class CacheWorkload implements Workload {
    private record Cache(long id, PairedDict dict, CachedDict<String, Long> entries) {}

    private final OpenObjects<SharedDict<String, Long>> dicts = PairedDict.dicts();
    private @Nullable Cache current;

    @Override
    public String description() {
        return "Writes pairs of entries, and reads them from a cached dict, with and without a sync.";
    }

    @Override
    public List<String> essentialCalls() {
        return List.of("write", "own", "copy", "sync");
    }

    @Override
    public void step(Worker worker) {
        Cache cache = current != null ? current : open(worker);
        boolean isFirst = current == null;
        current = cache;
        PairedDict dict = cache.dict();
        if (isFirst || worker.oneIn(10)) {
            dict.recorded().call("sync", object -> writesAfterSync(cache.entries()));
        }
        long write = dict.write(worker);
        dict.note("own", cache.entries().containsKey(PairedDict.EVEN + write) ? 1L : 0L, write);
        if (worker.oneIn(4)) {
            dict.read();
            Baseline<Map<String, Long>> copy = cache.entries().copy();
            dict.note("copy", copy.revision(), (long) copy.state().size(), cache.id());
        }
        if (worker.oneIn(40)) {
            cache.entries().close();
            current = null;
        }
    }

    private Cache open(Worker worker) {
        PairedDict dict = new PairedDict(dicts.get(worker, worker.epoch()));
        return new Cache(worker.program().unique(), dict, dict.recorded().call("cache", SharedDict::cached));
    }

    private static List<Long> writesAfterSync(CachedDict<String, Long> cache) {
        cache.sync();
        return cache.values().stream().map(element -> element / 2).distinct().toList();
    }
}
