// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.client.dict.SharedDict;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Compares a dict with a {@link LinkedHashMap}. */
final class DictScript implements Script {

    @Override
    public void run(Trial trial) {

        SharedDict<Integer, Long> dict = trial.create(client -> client.newDict(Integer.class, Long.class));
        var both =
                new Comparison<>(trial, dict, new LinkedHashMap<Integer, Long>(), d -> new LinkedHashMap<>(d.copy()));
        both.change("putAll", (d, x, y) -> d.putAll(entries(x, y)), (m, x, y) -> m.putAll(entries(x, y)));
        both.write("put", Map::put, Map::put);
        both.write("putIfAbsent", Map::putIfAbsent, Map::putIfAbsent);
        both.write("remove", (d, x, y) -> d.remove(x), (m, x, y) -> m.remove(x));
        both.write("replace", Map::replace, Map::replace);
        both.write("replace if equal", (d, x, y) -> d.replace(x, y, 9L), (m, x, y) -> m.replace(x, y, 9L));
        both.write("remove if equal", Map::remove, Map::remove);
        both.read("get", (d, x, y) -> d.get(x), (m, x, y) -> m.get(x));
        both.read("containsKey", (d, x, y) -> d.containsKey(x), (m, x, y) -> m.containsKey(x));
        both.read("size", (d, x, y) -> d.size(), (m, x, y) -> m.size());
        both.write("popLast", (d, x, y) -> d.popLast().orElseThrow(), (m, x, y) -> popLast(m));
        both.change("clear", (d, x, y) -> d.clear(), (m, x, y) -> m.clear());
    }

    private static Map<Integer, Long> entries(int x, long y) {
        return new TreeMap<>(Map.of(x, y, x + 1, 1L, x + 2, 2L, x - 1, 3L, x - 2, y));
    }

    private static Object popLast(Map<Integer, Long> map) {
        Integer last = List.copyOf(map.keySet()).get(map.size() - 1);
        return last + "=" + map.remove(last);
    }
}
