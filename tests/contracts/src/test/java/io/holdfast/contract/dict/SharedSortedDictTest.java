// SPDX-License-Identifier: Apache-2.0
package io.holdfast.contract.dict;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.client.dict.CachedDict;
import io.holdfast.client.dict.KeyRange;
import io.holdfast.client.dict.Registration;
import io.holdfast.client.dict.SharedDict;
import io.holdfast.client.dict.SharedSortedDict;
import io.holdfast.client.errors.ObjectMismatchException;
import io.holdfast.contract.KindSample;
import io.holdfast.contract.SharedCluster;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests sorted dicts. */
class SharedSortedDictTest {
    @RegisterExtension
    static final SharedCluster shared = new SharedCluster();

    static final KindSample<SharedSortedDict<Long>> SAMPLE = KindSample.of(
            (client, name) -> client.sortedDict(name, Long.class), dict -> dict.merge("key", 1L, Long::sum));

    private final SharedSortedDict<Long> dict = shared.client().sortedDict(shared.name(), Long.class);

    @Test
    void rangesOfSeveralPages_areThoseOfATreeMap() throws Exception {
        TreeMap<String, Long> model = new TreeMap<>();
        new Random(1).longs(2_500, 0, 1_000_000).forEach(number -> model.put(number % 2 + "/" + number, number));
        dict.update(new HashMap<>(model));

        assertThat(dict.keySet()).containsExactlyElementsOf(model.keySet());
        assertThat(dict.withPrefix("1/").copy()).containsExactlyEntriesOf(model.tailMap("1/"));
        assertThat(dict.range("0/2", "1/7").descending().copyAsync().get())
                .containsExactlyEntriesOf(
                        model.subMap("0/2", true, "1/7", false).descendingMap());
        List<Map.Entry<String, Long>> all = List.copyOf(model.entrySet());
        KeyRange<Long> whole = dict.range(null, null);
        assertThat(whole.page(1_200)).isEqualTo(all.subList(0, 1_200));
        assertThat(whole.after(all.get(9).getKey()).pageAsync(2).get()).isEqualTo(all.subList(10, 12));
        assertThat(whole.descending().after(all.get(2).getKey())).containsExactly(all.get(1), all.get(0));
        assertThat(dict.withPrefix("0/").after("2").page(1)).isEmpty();
    }

    @Test
    void viewsAndReferences_staySorted() {
        dict.expiringAfter(Duration.ofHours(1)).boundToSession().update(Map.of("b", 1L, "", 2L, "aa", 3L, "c", 4L));
        SharedDict<String, Object> holder = shared.client().dict(shared.name());
        holder.put("sorted", dict);

        assertThat(shared.other().dict(holder.name()).get("sorted"))
                .isInstanceOf(SharedSortedDict.class)
                .hasToString("{=2, aa=3, b=1, c=4}");
        assertThat(dict.popFirst()).contains(Map.entry("", 2L));
        assertThat(dict.popLast()).contains(Map.entry("c", 4L));
    }

    @Test
    void cache_followsTheOrderOfTheKeys_andTheEndOfRegistrations() {
        dict.update(Map.of("b", 1L, "d", 2L));
        try (CachedDict<String, Long> cache = dict.cached()) {
            Registration registration = dict.register("c", 3L);
            dict.put("aa", 4L);
            assertThat(cache.keySet()).containsExactly("aa", "b", "c", "d");
            registration.close();
            assertThat(cache.keySet()).containsExactly("aa", "b", "d");
        }
    }

    @Test
    void wrongUse_saysWhatIsWrong() {
        assertThatThrownBy(() -> dict.range("b", "a")).hasMessageContaining("descending()");
        assertThatThrownBy(() -> dict.withPrefix("").page(0)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> shared.client().dict(dict.name()))
                .isInstanceOf(ObjectMismatchException.class)
                .hasMessageContaining("sorted: true");
    }
}
