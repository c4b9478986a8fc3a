// SPDX-License-Identifier: Apache-2.0
package io.holdfast.jackson;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.client.Codecs;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.dict.SharedDict;
import io.holdfast.client.list.SharedList;
import io.holdfast.jackson.JacksonCodecTest.Order;
import io.holdfast.testing.HoldfastTestCluster;
import java.time.DayOfWeek;
import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Stores values as JSON in a cluster, which compares them. */
@Tag("slow")
class JacksonOnAClusterTest {
    @Test
    void values_areStored_comparedAndReadBack_byTypedAndRegisteredCodecs() {
        try (HoldfastTestCluster cluster = HoldfastTestCluster.start(1);
                HoldfastClient client = cluster.connect(
                        builder -> builder.codec(JacksonCodec.register(Codecs.standard(), "order", Order.class)))) {
            SharedDict<String, Order> typed =
                    client.dict("orders", client.codec(String.class), JacksonCodec.of("order", Order.class));
            Order tea = new Order();
            tea.item = "tea";
            typed.put("1", tea);
            SharedDict<String, Object> any = client.dict("orders");
            assertThat(any.get("1")).isEqualTo(tea);

            Order more = new Order();
            more.item = "tea";
            more.count = 2;
            assertThat(any.replace("1", more, tea)).isFalse();
            assertThat(any.replace("1", tea, more)).isTrue();
            assertThat(typed.get("1")).isEqualTo(more);

            more.item = "x".repeat(1 << 21);
            assertThatThrownBy(() -> typed.put("2", more)).isInstanceOf(IllegalArgumentException.class);

            findsEqualValuesWithOtherJson(client);
        }
    }

    record Week(Set<DayOfWeek> days, Number hours) {}

    private static void findsEqualValuesWithOtherJson(HoldfastClient client) {
        SharedList<Week> weeks = client.newList(JacksonCodec.strict("week", Week.class));
        weeks.add(new Week(EnumSet.of(DayOfWeek.MONDAY, DayOfWeek.FRIDAY), 1));
        Set<DayOfWeek> days = Set.of(DayOfWeek.MONDAY, DayOfWeek.FRIDAY);
        assertThat(weeks.indexOf(new Week(days, 1))).isZero();

        Week changing = new Week(days, 1L); // an earlier release has stored such values
        assertThatThrownBy(() -> weeks.add(changing)).hasMessageContaining("Week.hours");
        assertThat(weeks.compareAndSet(0, changing, new Week(days, 2))).isTrue();
    }
}
