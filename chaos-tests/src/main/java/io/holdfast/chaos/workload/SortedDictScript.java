// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.client.dict.SharedSortedDict;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Compares a sorted dict with a {@link TreeMap}. */
final class SortedDictScript implements Script {
    @Override
    public void run(Trial trial) {
        SharedSortedDict<Long> dict = trial.create(client -> client.newSortedDict(trial.values()));
        Map<String, Long> entries = new HashMap<>();
        List.of("b/10", "c", "b/2", "a", "b", "b/1")
                .forEach(key -> entries.put(key, (long) trial.stage().choose(9)));
        TreeMap<String, Long> model = new TreeMap<>(entries);
        trial.expect("update", () -> dict.update(entries), model, dict::copy);
        trial.expect(
                "prefix", model.subMap("b/", "b0"), () -> dict.withPrefix("b/").copy());
        trial.expect(
                "range",
                model.subMap("b", true, "c", false).descendingMap(),
                () -> dict.range("b", "c").descending().copy());
        trial.expect(
                "page",
                model.subMap("b/1", "b/2").entrySet(),
                () -> dict.range(null, null).after("b").page(2));
        trial.expect("popFirst", model.pollFirstEntry(), () -> dict.popFirst().orElseThrow());
        trial.expect("popLast", model.pollLastEntry(), () -> dict.popLast().orElseThrow());
        trial.expect("clear", dict::clear, 0, dict::size);
        DictScript.compare(trial, dict, new TreeMap<>());
    }
}
