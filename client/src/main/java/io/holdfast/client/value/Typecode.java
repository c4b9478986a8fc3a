// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.value;

import java.math.BigInteger;
import java.util.Map;
import java.util.TreeMap;

/**
 * Type of a {@link SharedValue}, or of the cells of a {@link io.holdfast.client.array.SharedArray}. The type codes are
 * those of Python's {@code array}, with fixed sizes.
 *
 * <p>In Java, integers are {@link Long}, except unsigned integers of 64 bits, which are {@link BigInteger}.
 * Floating-point numbers are {@link Double}. A character is a {@link String} with one code point.
 *
 * @param <T> the Java type
 */
public final class Typecode<T> {
    private static final Map<Character, Typecode<?>> ALL = new TreeMap<>();

    /** Signed integer of 8 bits, {@code b}. */
    public static final Typecode<Long> INT8 = new Typecode<>('b', Long.class);

    /** Unsigned integer of 8 bits, {@code B}. */
    public static final Typecode<Long> UINT8 = new Typecode<>('B', Long.class);

    /** Signed integer of 16 bits, {@code h}. */
    public static final Typecode<Long> INT16 = new Typecode<>('h', Long.class);

    /** Unsigned integer of 16 bits, {@code H}. */
    public static final Typecode<Long> UINT16 = new Typecode<>('H', Long.class);

    /** Signed integer of 32 bits, {@code i}. */
    public static final Typecode<Long> INT32 = new Typecode<>('i', Long.class);

    /** Unsigned integer of 32 bits, {@code I}. */
    public static final Typecode<Long> UINT32 = new Typecode<>('I', Long.class);

    /** Signed integer of 64 bits, {@code q}. */
    public static final Typecode<Long> INT64 = new Typecode<>('q', Long.class);

    /** Unsigned integer of 64 bits, {@code Q}. */
    public static final Typecode<BigInteger> UINT64 = new Typecode<>('Q', BigInteger.class);

    /** Signed integer of 64 bits, {@code l}. The cluster distinguishes it from {@link #INT64}. */
    public static final Typecode<Long> LONG = new Typecode<>('l', Long.class);

    /** Unsigned integer of 64 bits, {@code L}. The cluster distinguishes it from {@link #UINT64}. */
    public static final Typecode<BigInteger> ULONG = new Typecode<>('L', BigInteger.class);

    /** Floating-point number of single precision, {@code f}. Values are rounded to this precision. */
    public static final Typecode<Double> FLOAT32 = new Typecode<>('f', Double.class);

    /** Floating-point number of double precision, {@code d}. */
    public static final Typecode<Double> FLOAT64 = new Typecode<>('d', Double.class);

    /** One Unicode code point, {@code u}. */
    public static final Typecode<String> UNICODE = new Typecode<>('u', String.class);

    /** One Unicode code point, {@code w}. The cluster distinguishes it from {@link #UNICODE}. */
    public static final Typecode<String> CODE_POINT = new Typecode<>('w', String.class);

    /**
     * Any value that the codec of the client supports, {@code O}. It may be null, and cannot be added to. An array
     * cannot have this type code. It needs cluster version 8.
     */
    public static final Typecode<Object> ANY = new Typecode<>('O', Object.class);

    private final char letter;
    private final Class<T> javaType;

    private Typecode(char letter, Class<T> javaType) {
        this.letter = letter;
        this.javaType = javaType;
        ALL.put(letter, this);
    }

    /**
     * Returns the type code with this letter.
     *
     * @throws IllegalArgumentException if there is none
     */
    public static Typecode<?> of(char letter) {
        Typecode<?> known = ALL.get(letter);
        if (known == null) {
            throw new IllegalArgumentException("Unknown type code '" + letter + "'. Use one of " + ALL.keySet() + ".");
        }
        return known;
    }

    /** Returns the letter of the type code, as in Python's {@code array}. */
    public char letter() {
        return letter;
    }

    /** Returns the Java type of the values. */
    public Class<T> javaType() {
        return javaType;
    }

    /** @deprecated Use {@code new BigInteger(Long.toUnsignedString(bits))}. */
    @Deprecated
    @SuppressWarnings("InlineMeSuggester") // the annotation is not a dependency of the client
    public static BigInteger unsigned(long bits) {
        return new BigInteger(Long.toUnsignedString(bits));
    }

    @Override
    public String toString() {
        return "Typecode[" + letter + "]";
    }
}
