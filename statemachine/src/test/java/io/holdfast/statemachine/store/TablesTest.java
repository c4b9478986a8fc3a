// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.holdfast.statemachine.Kinds;
import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class TablesTest {
    @Test
    void tables_haveDistinctPrefixesAndNames() {
        Set<Byte> prefixes = new HashSet<>();
        Set<String> names = new HashSet<>();
        for (Table<?> table : Kinds.ALL.tables()) {
            assertThat(prefixes.add(table.prefix())).as("prefix of %s", table).isTrue();
            assertThat(names.add(table.name())).as("name of %s", table).isTrue();
            assertThat((int) table.prefix()).as("the state hash reads 0 to 254").isPositive();
        }
    }

    /** The checks of the stored schema and of leftover rows see only the listed tables. */
    @Test
    @Tag("slow")
    void tables_areAllListed_underTheirOwnNames() throws IllegalAccessException {
        List<Field> constants = new ClassFileImporter()
                .importUrl(Tables.class.getProtectionDomain().getCodeSource().getLocation()).stream()
                        .flatMap(type -> type.getFields().stream())
                        .filter(field -> field.getRawType().isEquivalentTo(Table.class)
                                && field.getModifiers().contains(JavaModifier.STATIC))
                        .map(JavaField::reflect)
                        .toList();
        assertThat(constants).hasSizeGreaterThan(Tables.declared().size());
        for (Field field : constants) {
            field.setAccessible(true);
            Table<?> table = (Table<?>) field.get(null);
            assertThat(table.name()).isEqualTo(field.getName());
            assertThat(Kinds.ALL.tables())
                    .as("KindMachine.tables returns %s", field)
                    .contains(table);
        }
    }

    @Test
    void declaredTables_areInTheOrderOfTheirNumbers() {
        assertThat(Tables.declared().stream().map(Table::prefix).toList()).isSorted();
    }

    /** A state may be in the middle of its first count, so the order is a part of the stored format. */
    @Test
    void tablesWithUsage_keepTheirTurns() {
        assertThat(Kinds.ALL.tables().stream()
                        .filter(table -> table.usage().turn() > 0)
                        .sorted(Comparator.comparingInt(table -> table.usage().turn()))
                        .map(table -> (int) table.prefix()))
                .startsWith(6, 3, 8, 23, 100, 24, 30, 31, 32, 34, 36, 37, 38, 39, 90, 77, 96);
    }

    @Test
    void damagedRow_isAStoreFailure() {
        byte[] damaged = new byte[10];
        Arrays.fill(damaged, (byte) 0xff);
        assertThatThrownBy(() -> Tables.LOCKS.parse(damaged))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining("LOCKS");
    }
}
