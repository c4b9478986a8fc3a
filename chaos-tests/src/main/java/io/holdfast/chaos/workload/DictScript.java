// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import static io.holdfast.chaos.workload.PaddedNumbers.LARGE;

import io.holdfast.client.dict.SharedDict;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Compares a dict with a {@link LinkedHashMap}. */
final class DictScript implements Script {

    @Override
    public void run(Trial trial) {
        compare(
                trial,
                trial.create(client -> client.newDict(client.codec(String.class), trial.values())),
                new LinkedHashMap<>());
    }

    /** Uses the operations of all dicts. The dict is empty before and afterwards. */
    static void compare(Trial trial, SharedDict<String, Long> dict, Map<String, Long> model) {
        var both = new Comparison<>(trial, dict, model, d -> new LinkedHashMap<>(d.copy()));
        both.change("putAll", (d, x, y) -> d.putAll(entries(x, y)), (m, x, y) -> m.putAll(entries(x, y)));
        both.change("update", (d, x, y) -> d.update(entries(x, y)), (m, x, y) -> m.putAll(entries(x, y)));
        write(both, "put", (d, x, y) -> d.put(key(x), LARGE));
        write(both, "putIfAbsent", (d, x, y) -> d.putIfAbsent(key(x), y));
        write(both, "remove", (d, x, y) -> d.remove(key(x)));
        write(both, "replace", (d, x, y) -> d.replace(key(x), y));
        write(both, "replace if equal", (d, x, y) -> d.replace(key(x), y, LARGE));
        write(both, "remove if equal", (d, x, y) -> d.remove(key(x), y));
        write(both, "compute", (d, x, y) -> d.compute(key(x), (key, old) -> y));
        write(both, "computeIfAbsent", (d, x, y) -> d.computeIfAbsent(key(x), key -> y));
        write(both, "merge", (d, x, y) -> d.merge(key(x), y, Math::max));
        both.write(
                "setDefault",
                (d, x, y) -> d.setDefault(key(x), y),
                (m, x, y) -> m.merge(key(x), y, (old, next) -> old));
        Comparison.Call<Map<String, Long>> reads = (d, x, y) -> Arrays.<@Nullable Object>asList(
                d.get(key(x)), d.containsKey(key(x)), d.containsValue(y), d.size(), d.isEmpty());
        both.read("get, contains and size", reads, reads);
        Comparison.Call<Map<String, Long>> views =
                (d, x, y) -> List.of(List.copyOf(d.keySet()), List.copyOf(d.values()), List.copyOf(d.entrySet()));
        both.read("views", views, views);
        trial.expect(
                "inspect",
                List.of(model.size(), model.size()),
                () -> List.of(dict.sizeAsLong(), dict.inspect().size()));
        trial.readsStale(model.size(), dict.stale()::size);
        both.write("popLast", (d, x, y) -> d.popLast().orElseThrow(), (m, x, y) -> popLast(m));
        both.change(
                "replaceAll", (d, x, y) -> d.replaceAll((key, old) -> y), (m, x, y) -> m.replaceAll((key, old) -> y));
        both.change("clear", (d, x, y) -> d.clear(), (m, x, y) -> m.clear());
        trial.commits(dict.step().put("a", LARGE), LARGE, dict.step().remove("a"));
        trial.refuses("getOrThrow", NoSuchElementException.class, () -> dict.getOrThrow("a"));
    }

    private static void write(
            Comparison<SharedDict<String, Long>, Map<String, Long>> both,
            String what,
            Comparison.Call<Map<String, Long>> call) {
        both.write(what, call, call);
    }

    private static String key(int x) {
        return "k" + x;
    }

    private static Map<String, Long> entries(int x, long y) {
        return new TreeMap<>(Map.of(key(x), y, key(x + 1), 1L, key(x + 2), 2L, key(x - 1), 3L, key(x - 2), y));
    }

    private static Object popLast(Map<String, Long> map) {
        String last = List.copyOf(map.keySet()).get(map.size() - 1);
        return last + "=" + map.remove(last);
    }
}
