// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.client.ObjectFactory;
import io.holdfast.client.object.SharedObject;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Interfaces of all kinds, such as {@code SharedEvent}, and the methods that the scripts call on them. */
final class Facades {
    /** Methods that send nothing to the cluster, or the request of another method. */
    private static final Pattern LEFT_OUT = Pattern.compile(String.join(
            "|",
            "\\w+.(id|clusterId|name|toString|hashCode|equals|guardedBy|typecode|options|isFair)",
            "SharedR?Lock.(hasWaiters|getWaitQueueLength)", // by the condition's
            "SharedBarrier.getParties",
            "SharedArray.(length|asInts|asDoubles|asText)",
            "SharedQueue.(add|containsAll|removeAll|retainAll)", // by offer and iterator
            "SharedList.(containsAll|isEmpty|subList)"));

    /** Entry of a constant pool, as {@code javap} prints it. */
    private static final Pattern CALL = Pattern.compile("= InterfaceMethodref .*// +(\\S+)\\.(\\w+):");

    private Facades() {}

    static Stream<Class<?>> all() {
        return Stream.of(ObjectFactory.class.getMethods())
                .<Class<?>>map(Method::getReturnType)
                .filter(SharedObject.class::isAssignableFrom)
                .distinct();
    }

    /** Returns the methods that these scripts call in no form, neither on the facade nor on one of its supertypes. */
    static Set<String> notCalledBy(List<Script> scripts) throws ClassNotFoundException {
        Set<String> missing = all().flatMap(Facades::methods)
                .filter(LEFT_OUT.asMatchPredicate().negate())
                .collect(Collectors.toCollection(TreeSet::new));
        for (Script script : scripts) {
            Matcher call = CALL.matcher(disassemble(script));
            while (call.find()) {
                Class<?> receiver = Class.forName(call.group(1).replace('/', '.'));
                all().filter(receiver::isAssignableFrom).forEach(facade -> missing.remove(name(facade, call.group(2))));
            }
        }
        return missing;
    }

    private static Stream<String> methods(Class<?> facade) {
        return Stream.of(facade.getMethods())
                .filter(method -> Modifier.isAbstract(method.getModifiers()) || isOurs(method))
                .filter(method -> !method.isAnnotationPresent(Deprecated.class)) // they only call other methods
                .map(method -> name(facade, method.getName()));
    }

    private static boolean isOurs(Method method) {
        return method.getDeclaringClass().getName().startsWith("io.holdfast.") && !method.isSynthetic();
    }

    private static String name(Class<?> facade, String method) {
        return facade.getSimpleName() + "." + method.replaceFirst("Async$", "");
    }

    private static String disassemble(Script script) {
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text);
        String file = script.getClass().getResource(script.name() + ".class").toString();
        if (ToolProvider.findFirst("javap").orElseThrow().run(out, out, "-v", file) != 0) {
            throw new IllegalStateException(text.toString());
        }
        return text.toString();
    }
}
