// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.common;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TextTableTest {
    @Test
    void drainedTable_keepsItsWidths() {
        TextTable table = new TextTable("A", "B").row("long", 1);

        assertThat(table.drain()).isEqualTo("A     B\nlong  1");
        assertThat(table.row("x", 2).drain()).isEqualTo("x     2");
    }

    @Test
    void columns_standUnderEachOther() {
        assertThat(new TextTable("NODE", "TERM").row("a-long-name", 7).row("n2", "-"))
                .hasToString("""
                        NODE         TERM
                        a-long-name  7
                        n2           -""");
    }

    @Test
    void bytes_areReadable() {
        assertThat(UnitFormat.bytes(1023)).isEqualTo("1023 B");
        assertThat(UnitFormat.bytes(1536)).isEqualTo("1.5 KiB");
        assertThat(UnitFormat.bytes(83_000_000_000L)).isEqualTo("77.3 GiB");
    }
}
