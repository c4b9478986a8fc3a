// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.array;

import io.holdfast.protocol.v1.Cells;
import io.holdfast.protocol.v1.Reals;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.cells.CellType;
import io.holdfast.statemachine.cells.CellType.Family;
import io.holdfast.statemachine.core.CommandOutcome;
import java.util.function.IntToLongFunction;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Converts the values of cells to 64 bits and back. The bits are the integer itself, signed or not, the bits of a
 * double for a real, or the code point for a text.
 */
record CellCodec(CellType typecode) {
    /** Returns the number of cells. */
    static int count(Cells cells) {
        return switch (cells.getCellsCase()) {
            case INTEGERS -> cells.getIntegers().getValuesCount();
            case UNSIGNED -> cells.getUnsigned().getValuesCount();
            case REALS -> cells.getReals().getValuesCount();
            case TEXT -> cells.getText().codePointCount(0, cells.getText().length());
            case CELLS_NOT_SET -> 0;
        };
    }

    /** Returns why the cells are not valid for any typecode; null if they are. */
    static @Nullable String problem(Cells cells) {
        return cells.getCellsCase() == Cells.CellsCase.CELLS_NOT_SET
                ? "cells are missing, or of a kind that this version of the server does not know"
                : null;
    }

    /** Returns the bits of a value that fits the typecode. */
    long encode(Value value) {
        return switch (typecode.family()) {
            case INTEGER -> CellType.integer(value).longValue();
            case REAL -> Double.doubleToLongBits(value.getReal());
            case CHARACTER -> value.getText().codePointAt(0);
        };
    }

    /** Returns the value with these bits. */
    Value decode(long bits) {
        return switch (typecode.family()) {
            case INTEGER -> CellType.value(CellType.integer(bits, typecode.isUnsigned64()));
            case REAL ->
                Value.newBuilder().setReal(Double.longBitsToDouble(bits)).build();
            case CHARACTER ->
                Value.newBuilder().setText(Character.toString((int) bits)).build();
        };
    }

    /** Returns why the cells do not fit the typecode; null if they do. */
    @Nullable
    CommandOutcome refusal(Cells cells) {
        return switch (typecode.family()) {
            case INTEGER ->
                cells.hasIntegers() || cells.hasUnsigned() ? outOfRange(cells) : wrongType(cells, "integers");
            case REAL -> cells.hasText() ? wrongType(cells, "numbers") : null;
            case CHARACTER -> cells.hasText() ? null : wrongType(cells, "a text");
        };
    }

    private CommandOutcome wrongType(Cells cells, String wanted) {
        return typecode.wrongType(wanted, "cells of kind " + cells.getCellsCase());
    }

    private @Nullable CommandOutcome outOfRange(Cells cells) {
        boolean unsigned = cells.hasUnsigned();
        IntToLongFunction numbers = integers(cells);
        int count = count(cells);
        for (int i = 0; i < count; i++) {
            long number = numbers.applyAsLong(i);
            if (!typecode.holds(number, unsigned)) {
                return typecode.outOfRange(CellType.integer(number, unsigned));
            }
        }
        return null;
    }

    /**
     * Returns the bits of cells that fit the typecode, by their place. Each is converted as a single value is. An array
     * of all bits would take up to 8 MiB.
     */
    IntToLongFunction encode(Cells cells) {
        return switch (cells.getCellsCase()) {
            case INTEGERS, UNSIGNED -> typecode.family() == Family.REAL ? reals(cells) : integers(cells);
            case REALS -> i -> bits(cells.getReals().getValues(i));
            case TEXT -> {
                int[] codePoints = cells.getText().codePoints().toArray();
                yield i -> codePoints[i];
            }
            case CELLS_NOT_SET -> throw new IllegalArgumentException("no cells");
        };
    }

    private IntToLongFunction reals(Cells integers) {
        IntToLongFunction numbers = integers(integers);
        boolean unsigned = integers.hasUnsigned();
        return i -> bits(CellType.integer(numbers.applyAsLong(i), unsigned).doubleValue());
    }

    private long bits(double number) {
        return Double.doubleToLongBits(typecode.rounded(number));
    }

    private static IntToLongFunction integers(Cells cells) {
        return cells.hasUnsigned() ? cells.getUnsigned()::getValues : cells.getIntegers()::getValues;
    }

    /** Returns the cells with these bits. */
    Cells decode(long[] bits) {
        Cells.Builder cells = Cells.newBuilder();
        switch (typecode.family()) {
            case INTEGER -> {
                if (typecode.isUnsigned64()) {
                    LongStream.of(bits).forEach(cells.getUnsignedBuilder()::addValues);
                } else {
                    LongStream.of(bits).forEach(cells.getIntegersBuilder()::addValues);
                }
            }
            case REAL -> {
                Reals.Builder reals = cells.getRealsBuilder();
                LongStream.of(bits).forEach(each -> reals.addValues(Double.longBitsToDouble(each)));
            }
            case CHARACTER -> {
                StringBuilder text = new StringBuilder(bits.length);
                LongStream.of(bits).forEach(each -> text.appendCodePoint((int) each));
                cells.setText(text.toString());
            }
        }
        return cells.build();
    }
}
