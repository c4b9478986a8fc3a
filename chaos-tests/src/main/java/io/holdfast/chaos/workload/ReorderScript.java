// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.dict.SharedDict;
import io.holdfast.client.value.SharedValue;
import io.holdfast.client.value.Typecode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/** Reorders a map after a function has read it. The function must run again, although the two maps are equal. */
final class ReorderScript implements Script {
    private static final String BOTH = "[{x=0, y=0}, {y=0, x=0}]";

    @Override
    public void run(Trial trial) {
        SharedValue<Object> value = trial.create(client -> client.newValue(Typecode.ANY, 0L));
        SharedDict<Long, Object> dict = trial.create(HoldfastClient::newDict);
        HoldfastClient client = trial.client();
        Consumer<Object> put = map -> dict.put(1L, map);
        trial.expect("update", BOTH, () -> reads(value::set, function -> value.update(function::apply)));
        trial.expect(
                "replace",
                BOTH,
                () -> reads(put, function -> dict.computeIfPresent(1L, (key, map) -> function.apply(map))));
        trial.expect(
                "remove",
                BOTH,
                () -> reads(
                        put,
                        function -> dict.computeIfPresent(1L, (key, map) -> {
                            var _ = function.apply(map);
                            return null;
                        })));
        trial.expect(
                "transact",
                BOTH,
                () -> reads(
                        value::set,
                        function -> client.transact(attempt -> {
                            attempt.then(value.step()
                                    .set(function.apply(
                                            attempt.read(value.step().get()))));
                            return true;
                        })));
    }

    /** Returns the maps that a call passes to a function whose first run reorders the stored one. */
    private static List<Object> reads(Consumer<Object> write, Consumer<Function<Object, Object>> call) {
        TreeMap<String, Long> map = new TreeMap<>(Map.of("x", 0L, "y", 0L));
        List<Object> reads = new ArrayList<>();
        write.accept(new LinkedHashMap<>(map));
        call.accept(read -> {
            if (reads.isEmpty()) {
                write.accept(new LinkedHashMap<>(map.descendingMap()));
            }
            reads.add(read);
            return 0L;
        });
        return reads;
    }
}
