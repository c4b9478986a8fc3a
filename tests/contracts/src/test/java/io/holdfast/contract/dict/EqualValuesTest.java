// SPDX-License-Identifier: Apache-2.0
package io.holdfast.contract.dict;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.Codecs;
import io.holdfast.client.codec.Codec;
import io.holdfast.client.dict.SharedDict;
import io.holdfast.client.list.SharedList;
import io.holdfast.client.queue.QueueOptions;
import io.holdfast.client.queue.SharedQueue;
import io.holdfast.contract.SharedCluster;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that each operation that compares finds an equal value whose maps have another order. */
class EqualValuesTest {
    @RegisterExtension
    static final SharedCluster shared = new SharedCluster();

    record Stock(Map<String, Long> items) {}

    record Shelves(Set<Map<String, Long>> all) {}

    private static Map<String, Long> map(String first, String second) {
        Map<String, Long> map = new LinkedHashMap<>();
        map.put(first, 1L);
        map.put(second, 1L);
        return map;
    }

    private static final Set<Map<String, Long>> SET = Set.of(map("a", "d"), map("b", "c"));
    private static final Set<Map<String, Long>> REORDERED = Set.of(map("d", "a"), map("b", "c"));

    static Stream<Arguments> values() {
        return Stream.of(
                Arguments.of(Codecs.standard(), new Stock(map("a", "b")), new Stock(map("b", "a"))),
                Arguments.of(Codecs.standard(), SET, REORDERED),
                Arguments.of(Codecs.of(Shelves.class), new Shelves(SET), new Shelves(REORDERED)));
    }

    @ParameterizedTest
    @MethodSource("values")
    void equalValue_isFound(Codec<Object> codec, Object stored, Object equal) {
        SharedList<Object> list = shared.client().newList(codec);
        list.addAll(List.of(stored, stored));
        assertThat(List.of(list.indexOf(equal), list.lastIndexOf(equal))).containsExactly(0, 1);
        assertThat(list.compareAndSet(0, equal, stored)).isTrue();
        assertThat(list.remove(equal)).isTrue();

        SharedQueue<Object> queue = shared.client().newQueue(codec, QueueOptions.DEFAULT);
        queue.add(stored);
        assertThat(List.of(queue.contains(equal), queue.remove(equal))).containsOnly(true);

        SharedDict<String, Object> dict = shared.client().dict(shared.name(), Codecs.of(String.class), codec);
        dict.put("k", stored);
        assertThat(List.of(dict.containsValue(equal), dict.replace("k", equal, stored), dict.remove("k", equal)))
                .containsOnly(true);
    }

    @Test
    void equalKey_isTheSameKey() {
        SharedDict<Shelves, Long> dict = shared.client().dict(shared.name(), Shelves.class, Long.class);
        dict.put(new Shelves(SET), 1L);

        assertThat(dict.put(new Shelves(REORDERED), 2L)).isOne();
        assertThat(dict.copy()).isEqualTo(Map.of(new Shelves(SET), 2L));
        assertThat(dict.remove(new Shelves(REORDERED))).isEqualTo(2);
    }
}
