// SPDX-License-Identifier: Apache-2.0
package io.holdfast.spring.boot.internal;

import java.lang.reflect.Method;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.Year;
import java.time.YearMonth;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.context.expression.BeanFactoryResolver;
import org.springframework.core.DefaultParameterNameDiscoverer;
import org.springframework.core.convert.TypeDescriptor;
import org.springframework.expression.spel.SpelCompilerMode;
import org.springframework.expression.spel.SpelNode;
import org.springframework.expression.spel.SpelParserConfiguration;
import org.springframework.expression.spel.ast.CompoundExpression;
import org.springframework.expression.spel.ast.MethodReference;
import org.springframework.expression.spel.ast.PropertyOrFieldReference;
import org.springframework.expression.spel.ast.VariableReference;
import org.springframework.expression.spel.standard.SpelExpression;
import org.springframework.expression.spel.standard.SpelExpressionParser;
import org.springframework.expression.spel.support.StandardEvaluationContext;
import org.springframework.expression.spel.support.StandardTypeConverter;
import org.springframework.util.ClassUtils;

/** Expression for the key of a locked method. Thread-safe. */
final class LockKey {
    /** Types whose equal values have the same text in each process. */
    private static final List<Class<?>> STABLE = List.of(
            CharSequence.class,
            Character.class,
            Boolean.class,
            Byte.class,
            Short.class,
            Integer.class,
            Long.class,
            Float.class,
            Double.class,
            BigInteger.class,
            BigDecimal.class,
            Enum.class,
            UUID.class,
            Instant.class,
            LocalDate.class,
            LocalTime.class,
            LocalDateTime.class,
            Year.class,
            YearMonth.class);

    private final SpelExpression expression;
    private final Map<String, Integer> positions = new LinkedHashMap<>();

    /** Source of the resolvers of each evaluation, which cache their reflection. */
    private final StandardEvaluationContext shared = new StandardEvaluationContext();

    /** Parses and checks the key. The parameter names of the annotated method precede those of its implementation. */
    LockKey(String source, Method annotated, Method implementation, BeanFactory beans) {
        // Compiled expressions would bypass the converter.
        expression = new SpelExpressionParser(new SpelParserConfiguration(SpelCompilerMode.OFF, null)).parseRaw(source);
        for (Method method : List.of(annotated, implementation)) {
            String[] names = new DefaultParameterNameDiscoverer().getParameterNames(method);
            for (int i = 0; names != null && i < names.length; i++) {
                positions.putIfAbsent("#" + names[i], i);
            }
        }
        for (int i = 0; i < annotated.getParameterCount(); i++) {
            positions.putIfAbsent("#p" + i, i);
            positions.putIfAbsent("#a" + i, i);
        }
        checkNames(expression.getAST(), false);
        Integer sole = positions.get(expression.toStringAST());
        if (sole != null) {
            checkType(ClassUtils.resolvePrimitiveIfNecessary(implementation.getParameterTypes()[sole]));
        }
        shared.setBeanResolver(new BeanFactoryResolver(beans));
        shared.setTypeConverter(new Concatenation());
    }

    /** Refuses unknown variables, which SpEL would evaluate to null, and properties of no object. */
    private void checkNames(SpelNode node, boolean hasSubject) {
        String name = node.toStringAST();
        boolean needsSubject =
                node instanceof PropertyOrFieldReference || node instanceof MethodReference || name.equals("#this");
        if (needsSubject ? !hasSubject : node instanceof VariableReference && !positions.containsKey(name)) {
            throw new IllegalArgumentException("The key uses " + name + ", but the arguments are " + positions.keySet()
                    + ". Names of arguments need the compiler option -parameters, and a constant needs 'quotes'.");
        }
        for (int i = 0; i < node.getChildCount(); i++) {
            checkNames(node.getChild(i), hasSubject || (node instanceof CompoundExpression && i > 0));
        }
    }

    private static void checkType(Class<?> type) {
        // An enum may implement any interface.
        boolean isOpen = type.isInterface() && !Iterable.class.isAssignableFrom(type);
        if (!isOpen
                && STABLE.stream().noneMatch(known -> known.isAssignableFrom(type) || type.isAssignableFrom(known))) {
            throw unstable(type);
        }
    }

    String evaluate(@Nullable Object[] arguments) {
        StandardEvaluationContext context = new StandardEvaluationContext();
        shared.applyDelegatesTo(context);
        positions.forEach((name, position) -> context.setVariable(name.substring(1), arguments[position]));
        return text(expression.getValue(context));
    }

    private static String text(@Nullable Object value) {
        if (value == null) {
            throw new IllegalArgumentException("The key is null.");
        }
        if (STABLE.stream().noneMatch(known -> known.isInstance(value))) {
            throw unstable(value.getClass());
        }
        if (value instanceof BigDecimal number) {
            BigDecimal shortest = number.stripTrailingZeros();
            // The plain text of 1E999999999 would fill the heap.
            return Math.abs((long) shortest.scale()) < 100 ? shortest.toPlainString() : shortest.toString();
        }
        return value instanceof Enum<?> constant ? constant.name() : value.toString();
    }

    private static IllegalArgumentException unstable(Class<?> type) {
        return new IllegalArgumentException("The text of a " + type.getTypeName() + " may differ between processes."
                + " Build the key from texts, numbers, enums, UUIDs or dates, as in #order.id.");
    }

    @Override
    public String toString() {
        return expression.getExpressionString();
    }

    /** Applies the rules for keys to the operands of {@code +}, where SpEL would accept any object. */
    private static final class Concatenation extends StandardTypeConverter {
        @Override
        public boolean canConvert(@Nullable TypeDescriptor source, TypeDescriptor target) {
            return isOperand(target) || super.canConvert(source, target);
        }

        @Override
        public @Nullable Object convertValue(
                @Nullable Object value, @Nullable TypeDescriptor source, TypeDescriptor target) {
            return isOperand(target) ? text(value) : super.convertValue(value, source, target);
        }

        private static boolean isOperand(TypeDescriptor target) {
            return String.class.equals(target.getSource()); // the source of an argument is its parameter
        }
    }
}
