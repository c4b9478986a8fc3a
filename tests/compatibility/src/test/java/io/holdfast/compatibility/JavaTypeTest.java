// SPDX-License-Identifier: Apache-2.0
package io.holdfast.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Compiles two versions of some types, and compares their facts. */
class JavaTypeTest {
    /** Each case has three parts: the types before, the types after, and a part of the report or "compatible". */
    private static final String CASES = """
            interface A {} | | A: is gone
            public class A {} | class A {} | A: is gone
            public class A {} | interface A {} | A: lost 'is public static class'
            public class A {} | public final class A {} | A subtypes: is gone
            public class A {} | public abstract class A {} | A: lost 'can be instantiated'
            public class A {} | public class A { private A() {} } | A.new(): is gone
            interface A {} | sealed interface A {} record B() implements A {} | A subtypes: is gone
            interface A<T> {} | interface A<T extends Number> {} | now 'is public static interface <T0 extends Number>'
            interface A extends Cloneable {} | interface A {} | A: lost 'extends Cloneable'
            interface A extends Comparable<A> {} | interface A extends Comparable<Long> {} | lost 'extends Comparable<
            public class A extends RuntimeException {} | public class A extends Exception {} \
            | 'extends RuntimeException'
            interface A { void m(); } | interface A {} | A.m(): void: is gone
            interface A { void m(int i); } | interface A { void m(long i); } | A.m(int): void: is gone
            interface A { Object m(); } | interface A { String m(); } | A.m(): Object: is gone
            interface A { List<Long> m(); } | interface A { List<Byte> m(); } | now 'is public java.util.List<Byte> ()'
            interface A { void m(); } | interface A { void m() throws Exception; } | void () throws Exception'
            interface A { void m() throws Exception; } | interface A { void m(); } | void () throws Exception'
            interface A { void m(int... i); } | interface A { void m(int[] i); } | lost 'takes variable arguments'
            interface A { default void m() {} } | interface A { static void m() {} } | now 'is public static void ()'
            interface A {} | interface A { void m(); } | A subtypes: now requires the method m()
            interface A {} | interface A extends Runnable {} | A subtypes: now requires the method run()
            interface A { default void m() {} } | interface A { void m(); } | now requires the method m()
            interface A extends List<A> {} | interface A extends List<A> { void sort(Comparator<? super A> c); } \
            | now requires the method sort(java.util.Comparator)
            public abstract class A {} | public abstract class A { protected abstract void m(); } \
            | requires the method m
            public class A { public void m() {} } | public class A { protected void m() {} } \
            | now 'is protected void ()'
            public class A { public void m() {} } | public class A { public final void m() {} } \
            | lost 'can override m()'
            interface A { Object m(); } | interface B { Object m(); } interface A extends B { String m(); } \
            | A.m(): Object: is gone
            interface A { Long m(); } | interface B<T> { T m(); } interface A extends B<Long> {} | A.m(): Long: is gone
            interface A { static void m() {} } | interface B { static void m() {} } interface A extends B {} \
            | A.m(): void: is gone
            class B { public void m() {} } public class A extends B {} | public class A {} | A.m(): void: is gone
            interface A { int N = 1; } | interface A { int N = 2; } | lost 'has the value 1'; now 'has the value 2'
            public class A { public int n; } | public class A { public final int n = 0; } | lost 'can be assigned'
            public enum A { X, Y } | public enum A { X } | A.Y:
            public enum A { X, Y } | public enum A { Y, X } | lost 'has the ordinal 0'
            public record A(int x, int y) {} | public record A(int y, int x) {} \
            | lost 'has the components (int x, int y)'
            public @interface A {} | public @interface A { int n(); } | now requires the method n()

            interface A { void m(); } | interface A { @Deprecated void m(); default void n() {} } | compatible
            interface A { void m(); } | interface A { default void m() {} static void n() {} } | compatible
            interface A { void m(); } | interface B { void m(); } interface A extends B {} | compatible
            interface A { void m(); } | interface B { void m(); } interface A extends B { void m(); } | compatible
            interface A { Long m(); } | interface B { Object m(); } interface A extends B { Long m(); } | compatible
            interface A {} | interface B { void m(); } interface A extends B { default void m() {} } | compatible
            interface A extends Runnable { void run(); } | interface A extends Runnable {} | compatible
            interface A extends Iterable<A> {} | interface B<T> extends Iterable<T> {} interface A extends B<A> {} \
            | compatible
            interface A extends Iterator<A> {} | interface A extends Iterator<A> { A next(); } | compatible
            interface A {} | interface A { String toString(); } | compatible
            interface A<T> { <U> T m(U u); } | interface A<X> { <Y> X m(Y y); } | compatible
            interface A { void m(int[] i); } | interface A { void m(int... i) throws Error; } | compatible
            interface A { int N = 1; } | interface B { int N = 1; } interface A extends B {} | compatible
            sealed interface A {} record B() implements A {} \
            | sealed interface A { void m(); } record B() implements A { public void m() {} } | compatible
            public final class A { void m() {} } | public class A {} | compatible
            public class A { protected A() {} } | public class A { public A() {} } | compatible
            class B { public void m() {} } public class A extends B {} | public class A { public void m() {} } \
            | compatible
            public enum A { X } | public enum A { X, Y } | compatible
            public record A(int x) {} | interface B { int x(); } public record A(int x) implements B {} | compatible
            """;

    @TempDir
    Path folder;

    @TestFactory
    Stream<DynamicTest> change_isReportedOnlyIfItBreaksPrograms() throws Exception {
        List<String> lines = CASES.lines().filter(line -> !line.isEmpty()).toList();
        List<Facts> before = compile(lines, 0);
        List<Facts> after = compile(lines, 1);
        return IntStream.range(0, lines.size())
                .mapToObj(i -> dynamicTest(lines.get(i), () -> {
                    List<String> breaks = Facts.parse(before.get(i).lines()).breaksIn(after.get(i));
                    String expected = part(lines.get(i), 2);
                    if (expected.equals("compatible")) {
                        assertThat(breaks).isEmpty();
                    } else {
                        assertThat(breaks).anyMatch(each -> each.contains(expected));
                    }
                }));
    }

    private static String part(String line, int index) {
        return line.split("\\|", -1)[index].strip();
    }

    private List<Facts> compile(List<String> lines, int version) throws Exception {
        StringBuilder source =
                new StringBuilder("package io.holdfast.sample; import java.util.*; public class Cases {");
        for (int i = 0; i < lines.size(); i++) {
            String types = part(lines.get(i), version)
                    .replaceAll("(?<!@)interface ", "public interface ")
                    .replace("class ", "static class ");
            source.append("public static class C%s { %s }\n".formatted(i, types));
        }
        Path classes = Files.createDirectory(folder.resolve("version-" + version));
        Path file = Files.writeString(classes.resolve("Cases.java"), source.append('}'));
        String[] arguments = {"-proc:none", "-cp", classes.toString(), "-d", classes.toString(), file.toString()};
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments))
                .isZero();
        List<Facts> all = new ArrayList<>();
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {classes.toUri().toURL()})) {
            for (int i = 0; i < lines.size(); i++) {
                Facts facts = new Facts();
                JavaType.describe(loader.loadClass("io.holdfast.sample.Cases$C" + i), facts);
                all.add(facts);
            }
        }
        return all;
    }
}
