// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.v1.ListValue;
import io.holdfast.protocol.v1.MapEntry;
import io.holdfast.protocol.v1.MapValue;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.dict.DictDsl;
import io.holdfast.statemachine.values.ValueRules;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Values whose shape a caller has chosen. They are so large that quadratic time would be many minutes. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class HostileShapesTest {
    @Test
    @Tag("slow")
    void map_whoseKeysHaveOneHashCode_isChecked() {
        List<Value> keys = new ArrayList<>(LongStream.rangeClosed(1, 200_000)
                .mapToObj(i -> TestValues.integer(i << 32 | i))
                .toList());
        assertThat(ValueRules.problem(map(keys))).isNull();

        keys.add(keys.get(17));
        assertThat(ValueRules.problem(map(keys))).isEqualTo("a map has two entries with equal keys");
    }

    @Test
    void keys_thatAreMapsInAnotherOrder_areEqual_atAnyDepth() {
        Value one = TestValues.value("{[{1:2,3:4}]:{5:6,7:8},9:0}");
        Value other = TestValues.value("{9:0,[{3:4,1:2}]:{7:8,5:6}}");
        Value third = TestValues.value("{9:0,[{3:4,1:2}]:{7:8,5:0}}");

        assertThat(ValueRules.problem(map(List.of(one, third)))).isNull();
        assertThat(ValueRules.problem(map(List.of(one, other)))).contains("equal keys");
    }

    @Test
    void parts_ofACommand_countAsWork_evenIfTheyAreNotStored() {
        assertThat(workOfAComparison(ClusterVersions.COUNTED_PARTS - 1)).isLessThan(100);
        assertThat(workOfAComparison(ClusterVersions.COUNTED_PARTS)).isGreaterThan(5_000);
    }

    private static long workOfAComparison(int version) {
        Script script = new Script().version(version).play("a open D dict | a created");
        Value many = Value.newBuilder()
                .setList(ListValue.newBuilder().addAllElements(Collections.nCopies(10_000, TestValues.integer(1))))
                .build();
        script.send(script.session("a"), DictDsl.replace(script.object("D"), TestValues.integer(1), many));
        return script.applied().work();
    }

    private static Value map(List<Value> keys) {
        MapValue.Builder map = MapValue.newBuilder();
        keys.forEach(key -> map.addEntries(MapEntry.newBuilder().setKey(key).setValue(TestValues.integer(0))));
        return Value.newBuilder().setMap(map).build();
    }
}
