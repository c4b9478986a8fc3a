// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.core;

import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.Comparison;
import io.holdfast.protocol.v1.Comparison.Operator;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.values.ValueRules;
import java.math.BigInteger;
import org.jspecify.annotations.Nullable;

/** Compares the answers to queries with operands, for the conditions of transactions. */
public final class Conditions {
    private static final int FRACTION_BITS = 52;

    /** Exponent of the least positive real. */
    private static final int LEAST_EXPONENT = Double.MIN_EXPONENT - FRACTION_BITS;

    /** Finds the value that a condition compares in the answer to a query. */
    @FunctionalInterface
    public interface Reading {
        /** Returns the value, or its revision if the condition asks for that; null if it is absent. */
        @Nullable
        Value of(Answer.Builder answer, boolean ofRevision);
    }

    private Conditions() {}

    /**
     * Returns why a comparison is not valid in any state; null if it is.
     *
     * @param hasRevision whether its query reads something that has a revision
     */
    public static @Nullable String problem(Comparison comparison, boolean hasRevision) {
        if (comparison.getOperator() == Operator.UNRECOGNIZED) {
            return "its operator is unknown";
        }
        if (comparison.getOfRevision() && !hasRevision) {
            return "only an entry of a dict, and a list, have a revision";
        }
        String problem = comparison.hasOperand() ? ValueRules.problem(comparison.getOperand()) : null;
        return problem == null && isOrdering(comparison) && !isNumber(comparison.getOperand())
                ? "only numbers have an order"
                : problem;
    }

    /** Returns whether the comparison cannot be applied to the answer. */
    static boolean isWrongType(Comparison comparison, @Nullable Value observed) {
        return observed != null && isOrdering(comparison) && !isNumber(observed);
    }

    /** Returns the result of a valid comparison with an answer of the right type. */
    static boolean isTrue(Comparison comparison, @Nullable Value observed) {
        Value operand = comparison.getOperand();
        if (!isOrdering(comparison)) {
            boolean isEqual = observed == null
                    ? !comparison.hasOperand()
                    : comparison.hasOperand() && ValueRules.matches(observed, operand, comparison.getExact());
            return isEqual == (comparison.getOperator() == Operator.EQUAL);
        }
        if (observed == null || Double.isNaN(observed.getReal()) || Double.isNaN(operand.getReal())) {
            return false;
        }
        int order = compare(observed, operand);
        return switch (comparison.getOperator()) {
            case LESS -> order < 0;
            case AT_MOST -> order <= 0;
            case GREATER -> order > 0;
            default -> order >= 0;
        };
    }

    /** Compares two numbers exactly, also an integer with a real that is close to it. */
    private static int compare(Value one, Value other) {
        if (one.hasInteger() && other.hasInteger()) {
            return Long.compare(one.getInteger(), other.getInteger());
        }
        if (Double.isInfinite(one.getReal()) || Double.isInfinite(other.getReal())) {
            return Double.compare(one.getReal(), other.getReal()); // an integer counts as 0, which is finite
        }
        return exact(one).compareTo(exact(other));
    }

    /** Returns a finite number as a whole multiple of the least real. A BigDecimal is too slow for huge integers. */
    private static BigInteger exact(Value number) {
        if (number.hasReal()) {
            int exponent = Math.max(Math.getExponent(number.getReal()), Double.MIN_EXPONENT) - FRACTION_BITS;
            return BigInteger.valueOf((long) Math.scalb(number.getReal(), -exponent))
                    .shiftLeft(exponent - LEAST_EXPONENT);
        }
        BigInteger whole = number.hasInteger()
                ? BigInteger.valueOf(number.getInteger())
                : new BigInteger(number.getBigInteger().toByteArray());
        return whole.shiftLeft(-LEAST_EXPONENT);
    }

    private static boolean isOrdering(Comparison comparison) {
        return comparison.getOperator() != Operator.EQUAL && comparison.getOperator() != Operator.NOT_EQUAL;
    }

    private static boolean isNumber(Value value) {
        return value.hasInteger() || value.hasReal() || value.hasBigInteger();
    }

    /** Returns a number as a condition compares it. */
    public static Value of(long number) {
        return Value.newBuilder().setInteger(number).build();
    }

    /** Returns a truth value as a condition compares it. */
    public static Value of(boolean truth) {
        return Value.newBuilder().setBoolean(truth).build();
    }
}
