// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.common;

import io.holdfast.protocol.text.Printable;
import java.util.ArrayList;
import java.util.List;

/** Table of text with aligned columns. */
public final class TextTable {
    private final List<List<String>> rows = new ArrayList<>();
    private final int[] widths;

    public TextTable(String... headings) {
        widths = new int[headings.length];
        row((Object[]) headings);
    }

    public TextTable row(Object... cells) {
        List<String> row = new ArrayList<>();
        for (Object cell : cells) {
            String text = Printable.line(String.valueOf(cell));
            widths[row.size()] = Math.max(widths[row.size()], text.length());
            row.add(text);
        }
        rows.add(row);
        return this;
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        for (List<String> row : rows) {
            StringBuilder line = new StringBuilder();
            for (int column = 0; column < row.size(); column++) {
                String cell = row.get(column);
                line.append(cell).append(" ".repeat(widths[column] - cell.length() + 2));
            }
            text.append(line.toString().stripTrailing()).append('\n');
        }
        return text.toString().stripTrailing();
    }

    /** Returns the text, and removes its rows. The columns of later rows are at least as wide. */
    String drain() {
        String text = toString();
        rows.clear();
        return text;
    }
}
