// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.MessageLite;
import io.holdfast.protocol.v1.ListValue;
import io.holdfast.protocol.v1.MapEntry;
import io.holdfast.protocol.v1.MapValue;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.Kinds;
import io.holdfast.statemachine.TestValues;
import io.holdfast.statemachine.dict.DictTables;
import io.holdfast.statemachine.list.ListTables;
import io.holdfast.statemachine.rows.DictEntryRow;
import io.holdfast.statemachine.rows.ListNodeRow;
import io.holdfast.statemachine.rows.NameRow;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RowWeightTest {
    private static final Value NUMBERS = Value.newBuilder()
            .setList(ListValue.newBuilder().addAllElements(Collections.nCopies(10_000, TestValues.integer(7))))
            .build();

    /** Returns the estimated heap size of the row divided by its serialized size. */
    private static double times(Table<?> table, MessageLite row) {
        return (double) table.weight().heapBytes(row, row.getSerializedSize()) / row.getSerializedSize();
    }

    @Test
    void manySmallValues_weighManyTimesTheirBytes() {
        assertThat(times(
                        DictTables.DICT_ENTRIES,
                        DictEntryRow.newBuilder().setValue(NUMBERS).build()))
                .isGreaterThan(10);
        assertThat(times(
                        ListTables.LIST_NODES,
                        ListNodeRow.newBuilder()
                                .addAllElements(NUMBERS.getList().getElementsList())
                                .build()))
                .isGreaterThan(10);
        Value map = Value.newBuilder()
                .setMap(MapValue.newBuilder()
                        .addEntries(MapEntry.newBuilder()
                                .setKey(TestValues.integer(1))
                                .setValue(NUMBERS)))
                .build();
        assertThat(times(
                        DictTables.DICT_ENTRIES,
                        DictEntryRow.newBuilder().setValue(map).build()))
                .isGreaterThan(10);
    }

    @Test
    void oneLargeValue_andRowsWithout_weighAboutTheirBytes() {
        Value text = TestValues.text("x".repeat(100_000));
        assertThat(times(
                        DictTables.DICT_ENTRIES,
                        DictEntryRow.newBuilder().setValue(text).build()))
                .isBetween(1.0, 1.01);
        assertThat(times(Tables.NAMES, NameRow.newBuilder().setObject(1L << 40).build()))
                .isEqualTo(1);
    }

    @Test
    void readOfManySmallValues_isMoreWorkThanItsBytes_withAndWithoutTheCache() {
        MemoryStore store = new MemoryStore();
        Key key = DictTables.DICT_ENTRIES.key(1);
        Rows cached = new Rows(store);
        cached.insert(
                DictTables.DICT_ENTRIES,
                key,
                DictEntryRow.newBuilder().setValue(NUMBERS).build());
        cached.commit();
        Rows restarted = new Rows(store);
        Rows scanning = new Rows(store);

        cached.require(DictTables.DICT_ENTRIES, key);
        restarted.require(DictTables.DICT_ENTRIES, key);
        scanning.scan(DictTables.DICT_ENTRIES, key, 1);

        assertThat(cached.work())
                .isGreaterThan(1_000)
                .isEqualTo(restarted.work())
                .isLessThan(scanning.work());
    }

    /** A row that is too light lets the cache fill the heap of every node, again after each restart. */
    @Test
    void rowsOfAllTables_countTheirValues() {
        for (Table<?> table : Kinds.ALL.tables()) {
            Message row = withNumbers(((Message) table.parse(new byte[0])).toBuilder(), new HashSet<>());
            if (row != null && table != Tables.OBJECTS) { // it stores parameters without their initial values
                assertThat(times(table, row)).as(table.name()).isGreaterThan(10);
            }
        }
    }

    /** Returns the message with {@link #NUMBERS} in its first value, at any depth; null if it cannot have one. */
    private static Message withNumbers(Message.Builder message, Set<Object> visited) {
        if (message instanceof Value.Builder) {
            return NUMBERS;
        }
        if (!visited.add(message.getDescriptorForType())) { // a transaction contains commands
            return null;
        }
        for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
            Message part = field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
                    ? withNumbers(message.newBuilderForField(field), visited)
                    : null;
            if (part != null) {
                return message.setField(field, field.isRepeated() ? List.of(part) : part)
                        .build();
            }
        }
        return null;
    }
}
