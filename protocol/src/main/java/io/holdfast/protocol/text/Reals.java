// SPDX-License-Identifier: Apache-2.0
package io.holdfast.protocol.text;

import java.math.BigDecimal;

/** Reads floating-point numbers without a loss of digits. */
public final class Reals {
    /** Maximum length of a number, as in Jackson. Parsing takes quadratic time. */
    public static final int MAX_CHARACTERS = 1_000;

    private Reals() {}

    /**
     * Returns the double that agrees with the text in all its digits, so both 0.1 and 0.10000000000000001 are accepted.
     *
     * @throws IllegalArgumentException if there is none
     */
    public static double parse(String text) {
        double real = Double.parseDouble(text);
        if (text.matches("[-+]?(NaN|Infinity|0[xX].*)")) {
            return real;
        }
        BigDecimal written = new BigDecimal(text).stripTrailingZeros();
        if (Double.isInfinite(real) || (real == 0 ? written.signum() != 0 : !agrees(real, written))) {
            throw new IllegalArgumentException(
                    "the number " + text + " would become " + real + " in 64 bits; round it, or store it as a text");
        }
        return real;
    }

    private static boolean agrees(double real, BigDecimal written) {
        return BigDecimal.valueOf(real).compareTo(written) == 0
                || new BigDecimal(real).subtract(written).abs().compareTo(written.ulp()) < 0;
    }
}
