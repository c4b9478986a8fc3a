// SPDX-License-Identifier: Apache-2.0
package io.holdfast.compatibility;

import static java.lang.reflect.Modifier.isAbstract;
import static java.lang.reflect.Modifier.isFinal;
import static java.lang.reflect.Modifier.isProtected;
import static java.lang.reflect.Modifier.isPublic;
import static java.lang.reflect.Modifier.isStatic;
import static java.util.stream.Collectors.joining;

import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The facts of one public type. The subject of a member is its descriptor, which class files link to. Its claim is the
 * generic signature, which sources compile against.
 *
 * <p>Inherited members count as members, so a member may move to a supertype. Those of the JDK are only implied,
 * because each JDK has others.
 */
final class JavaType {
    private final Class<?> type;
    private final Hierarchy hierarchy;
    private final Facts facts;
    private final boolean isExtensible;

    private JavaType(Class<?> type, Facts facts) {
        this.type = type;
        this.hierarchy = new Hierarchy(type);
        this.facts = facts;
        this.isExtensible = !isFinal(type.getModifiers())
                && !type.isSealed()
                && (type.isInterface()
                        || Stream.of(type.getDeclaredConstructors()).anyMatch(each -> isVisible(each.getModifiers())));
    }

    /** Adds the facts of a type and of its nested types, if they are API. */
    static void describe(Class<?> type, Facts facts) {
        if (isApi(type)) {
            JavaType described = new JavaType(type, facts);
            described.declaration();
            described.supertypes();
            described.fields();
            described.constructors();
            described.methods();
            Stream.of(type.getDeclaredClasses()).forEach(nested -> describe(nested, facts));
        }
    }

    private static boolean isApi(Class<?> type) {
        return isVisible(type.getModifiers())
                && !(isOurs(type) && type.getName().matches(".*\\.(internal|shaded)\\..*"))
                && (type.getDeclaringClass() == null || isApi(type.getDeclaringClass()));
    }

    private static boolean isOurs(Class<?> type) {
        return type.getName().startsWith("io.holdfast.");
    }

    private static boolean isVisible(int modifiers) {
        return isPublic(modifiers) || isProtected(modifiers);
    }

    private boolean isUsable(Member member) {
        return !member.isSynthetic()
                && (isPublic(member.getModifiers()) || (isExtensible && isProtected(member.getModifiers())));
    }

    private void declaration() {
        declare(type.getName(), type.getModifiers(), kind() + hierarchy.declare(type.getTypeParameters()), true);
        if (isExtensible) {
            facts.add(subtypes(), "are possible");
        }
        if (!isAbstract(type.getModifiers()) && type.getConstructors().length > 0) {
            facts.add(type.getName(), "can be instantiated");
        }
        if (type.isRecord()) { // a record pattern names all components, in their order
            facts.add(
                    type.getName(),
                    Stream.of(type.getRecordComponents())
                            .map(component -> hierarchy.print(component.getGenericType()) + " " + component.getName())
                            .collect(joining(", ", "has the components (", ")")));
        }
    }

    private String kind() {
        if (type.isInterface()) {
            return type.isAnnotation() ? " annotation" : " interface";
        }
        if (type.isEnum()) {
            return " enum";
        }
        return type.isRecord() ? " record" : " class";
    }

    private String subtypes() {
        return type.getName() + " subtypes";
    }

    private void supertypes() {
        for (Class<?> each : hierarchy.classes()) {
            for (Type parent : Hierarchy.parents(each)) {
                Class<?> raw = hierarchy.erase(parent);
                if (isApi(raw) && raw != Object.class) {
                    claim(type.getName(), "extends " + hierarchy.printSupertype(raw), isOurs(each));
                }
            }
        }
    }

    private void fields() {
        Set<String> names = new HashSet<>();
        for (Class<?> each : hierarchy.classes()) {
            for (Field field : each.getDeclaredFields()) {
                if (names.add(field.getName()) && isUsable(field) && isOurs(each)) {
                    field(field);
                }
            }
        }
    }

    @SuppressWarnings("EnumOrdinal") // programs may depend on the order
    private void field(Field field) {
        String subject = type.getName() + "." + field.getName() + ": " + hierarchy.print(field.getType());
        declare(subject, field.getModifiers(), " " + hierarchy.print(field.getGenericType()), true);
        if (!isFinal(field.getModifiers())) {
            facts.add(subject, "can be assigned");
        } else if (isStatic(field.getModifiers())) {
            Object value = Members.value(field, null);
            if (field.isEnumConstant()) {
                facts.add(subject, "has the ordinal " + ((Enum<?>) value).ordinal());
            } else if (field.getType().isPrimitive()
                    || value instanceof String
                    || value instanceof Enum
                    || value instanceof Record) {
                facts.add(subject, "has the value " + value);
            }
        }
    }

    private void constructors() {
        Stream.of(type.getDeclaredConstructors()).filter(this::isUsable).forEach(each -> executable(each, true));
    }

    private void methods() {
        Map<String, List<Method>> overriding = new LinkedHashMap<>();
        for (Class<?> each : hierarchy.classes()) {
            for (Method method : each.getDeclaredMethods()) {
                boolean isInherited = !(each.isInterface() && isStatic(method.getModifiers()));
                if (isUsable(method) && (each == type || isInherited)) {
                    overriding
                            .computeIfAbsent(call(method), absent -> new ArrayList<>())
                            .add(method);
                }
            }
        }
        overriding.values().forEach(this::method);
    }

    /** Describes the declarations of one method in the type and its supertypes. */
    private void method(List<Method> declarations) {
        Method effective = declarations.stream()
                .reduce((first, second) -> overrides(second, first) ? second : first)
                .orElseThrow();
        executable(effective, isOurs(effective.getDeclaringClass()));
        // Class files still link to an overridden declaration. But a narrower result breaks subtypes.
        declarations.stream()
                .filter(other -> exceptions(other).equals(exceptions(effective)))
                .filter(other -> !isExtensible || result(other).equals(result(effective)))
                .forEach(other -> executable(other, false));
        if (!isExtensible || isStatic(effective.getModifiers())) {
            return;
        }
        if (isAbstract(effective.getModifiers()) && effective.getDefaultValue() == null && !isOfObject(effective)) {
            facts.requires(subtypes(), "the method " + call(effective));
        }
        if (!type.isInterface() && !isFinal(effective.getModifiers())) {
            claim(subtypes(), "can override " + call(effective), isOurs(effective.getDeclaringClass()));
        }
    }

    private boolean overrides(Method method, Method other) {
        Class<?> owner = method.getDeclaringClass();
        Class<?> otherOwner = other.getDeclaringClass();
        if (owner.isInterface() != otherOwner.isInterface()) {
            return otherOwner.isInterface();
        }
        if (otherOwner.isAssignableFrom(owner) || owner.isAssignableFrom(otherOwner)) {
            return otherOwner.isAssignableFrom(owner);
        }
        Class<?> result = hierarchy.erase(method.getGenericReturnType());
        Class<?> otherResult = hierarchy.erase(other.getGenericReturnType());
        return result != otherResult && otherResult.isAssignableFrom(result);
    }

    private boolean isOfObject(Method method) {
        return type.isInterface()
                && Stream.of(Object.class.getMethods()).map(this::call).anyMatch(call(method)::equals);
    }

    /** Returns the text that is equal for methods that override each other. */
    private String call(Method method) {
        return Stream.of(method.getGenericParameterTypes())
                .map(parameter -> hierarchy.print(hierarchy.erase(parameter)))
                .collect(joining(", ", method.getName() + "(", ")"));
    }

    private String result(Executable member) {
        return member instanceof Method method ? " " + hierarchy.print(method.getGenericReturnType()) : "";
    }

    /** Returns the checked exceptions. A new one breaks callers, and a removed one breaks their catch clauses. */
    private String exceptions(Executable member) {
        String names = Stream.of(member.getGenericExceptionTypes())
                .filter(each -> !RuntimeException.class.isAssignableFrom(hierarchy.erase(each)))
                .filter(each -> !Error.class.isAssignableFrom(hierarchy.erase(each)))
                .map(hierarchy::print)
                .sorted()
                .collect(joining(", "));
        return names.isEmpty() ? "" : " throws " + names;
    }

    private void executable(Executable member, boolean isRecorded) {
        String parameters = "(" + hierarchy.print(member.getParameterTypes(), ", ") + ")";
        String subject = type.getName()
                + (member instanceof Method method
                        ? "." + method.getName() + parameters + ": " + hierarchy.print(method.getReturnType())
                        : ".new" + parameters);
        String signature = hierarchy.declare(member.getTypeParameters()) + result(member) + " ("
                + hierarchy.print(member.getGenericParameterTypes(), ", ") + ")" + exceptions(member);
        declare(subject, member.getModifiers(), signature, isRecorded);
        if (member.isVarArgs()) {
            claim(subject, "takes variable arguments", isRecorded);
        }
    }

    private void declare(String subject, int modifiers, String signature, boolean isRecorded) {
        String rest = (isStatic(modifiers) ? " static" : "") + signature;
        if (isPublic(modifiers)) {
            claim(subject, "is public" + rest, isRecorded);
        }
        claim(subject, "is protected" + rest, isRecorded && isProtected(modifiers));
    }

    private void claim(String subject, String claim, boolean isRecorded) {
        if (isRecorded) {
            facts.add(subject, claim);
        } else {
            facts.imply(subject, claim);
        }
    }
}
