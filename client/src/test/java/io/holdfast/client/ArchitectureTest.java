// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.JavaType;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import io.holdfast.client.codec.Codec;
import io.holdfast.client.internal.object.KindDescriptor;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks the dependencies between the packages of the client, and the boundary between its API and its implementation.
 */
class ArchitectureTest {
    private static final String ROOT = "io.holdfast.client";

    /** Stands for the API packages of all kinds of objects, for example {@code .event}. */
    private static final String KINDS = "kinds";

    /** Stands for the implementation packages of all kinds of objects, for example {@code .internal.event}. */
    private static final String INTERNAL_KINDS = "internal kinds";

    /** The packages from bottom to top. A package may use only packages of lower layers. */
    private static final List<Set<String>> LAYERS = List.of(
            Set.of(".inspect", ".codec", ".observe"),
            Set.of(".object", ".errors"),
            Set.of(KINDS),
            Set.of(".internal.codec", ".internal.concurrent"),
            Set.of(".internal.transport"),
            Set.of(".internal.session"),
            Set.of(".internal.command"),
            Set.of(".internal.object"),
            Set.of(INTERNAL_KINDS),
            Set.of(".internal.registry"),
            Set.of(""));

    /** Only the classes of the main source folder. */
    private static final JavaClasses CLASSES = new ClassFileImporter()
            .importUrl(
                    HoldfastClient.class.getProtectionDomain().getCodeSource().getLocation());

    private static final Set<String> KIND_PACKAGES = CLASSES.stream()
            .filter(each -> each.isAssignableTo(KindDescriptor.class) && !each.isInterface())
            .map(each -> each.getPackageName().substring(ROOT.length()))
            .collect(Collectors.toSet());

    @Test
    void packages_haveNoCycles() {
        slices().assignedFrom(new SliceAssignment() {
                    @Override
                    public SliceIdentifier getIdentifierOf(JavaClass javaClass) {
                        return javaClass.getPackageName().startsWith(ROOT)
                                ? SliceIdentifier.of(javaClass.getPackageName())
                                : SliceIdentifier.ignore();
                    }

                    @Override
                    public String getDescription() {
                        return "packages of the client";
                    }
                })
                .should()
                .beFreeOfCycles()
                .ignoreDependency(
                        DescribedPredicate.describe("deprecated", ArchitectureTest::isDeprecated),
                        DescribedPredicate.alwaysTrue())
                .ignoreDependency(
                        DescribedPredicate.alwaysTrue(),
                        DescribedPredicate.describe("deprecated", ArchitectureTest::isDeprecated))
                .ignoreDependency(Codec.class, Codecs.class)
                .check(CLASSES);
    }

    /**
     * A package belongs to a kind if there is a descriptor of the kind. Any other package must be added to the layers.
     */
    @Test
    void everyPackage_hasALayer() {
        assertThat(CLASSES.stream().map(JavaClass::getPackageName).distinct())
                .as("packages of the client")
                .allSatisfy(name -> assertThat(layer(name)).as(name).isNotNegative());
    }

    @Test
    void packages_useOnlyLowerLayers() {
        classes()
                .should(new ArchCondition<>("use only packages of lower layers") {
                    @Override
                    public void check(JavaClass from, ConditionEvents events) {
                        from.getDirectDependenciesFromSelf().stream()
                                .filter(use -> use.getTargetClass()
                                        .getBaseComponentType()
                                        .getPackageName()
                                        .startsWith(ROOT))
                                .filter(use ->
                                        !mayUse(from, use.getTargetClass().getBaseComponentType()))
                                .forEach(use -> events.add(SimpleConditionEvent.violated(from, use.getDescription())));
                    }
                })
                .check(CLASSES);
    }

    /** The API packages of different kinds may use each other, for example the guards of a lock. */
    private static boolean mayUse(JavaClass from, JavaClass to) {
        int layer = layer(from.getPackageName());
        return from.getPackageName().equals(to.getPackageName())
                || isDeprecated(from)
                || isDeprecated(to)
                || (from.isEquivalentTo(Codec.class) && to.isEquivalentTo(Codecs.class))
                || layer > layer(to.getPackageName())
                || (layer == layer(to.getPackageName()) && LAYERS.get(layer).contains(KINDS));
    }

    /**
     * Deprecated types have no layer: they keep the packages of an earlier release, and are supertypes of the types
     * that replace them. Likewise, the deprecated methods of {@link Codec} may call {@link Codecs}.
     */
    private static boolean isDeprecated(JavaClass type) {
        return type.getPackageName().startsWith(ROOT) && type.isAnnotatedWith(Deprecated.class);
    }

    private static int layer(String packageName) {
        String name = packageName.substring(ROOT.length());
        String entry = KIND_PACKAGES.contains(".internal" + name)
                ? KINDS
                : KIND_PACKAGES.contains(name) ? INTERNAL_KINDS : name;
        for (int i = 0; i < LAYERS.size(); i++) {
            if (LAYERS.get(i).contains(entry)) {
                return i;
            }
        }
        return -1;
    }

    @Test
    void api_exposesNoInternalAndNoProtobufTypes() {
        classes()
                .that(new DescribedPredicate<>("are exported") {
                    @Override
                    public boolean test(JavaClass javaClass) {
                        return isExported(javaClass);
                    }
                })
                .should(new ArchCondition<>("expose only types of the API and the JDK") {
                    @Override
                    public void check(JavaClass api, ConditionEvents events) {
                        Stream<JavaType> supertypes =
                                Stream.concat(api.getSuperclass().stream(), api.getInterfaces().stream());
                        Stream<JavaType> members = api.getMembers().stream()
                                .filter(ArchitectureTest::isVisible)
                                .flatMap(ArchitectureTest::types);
                        Stream.concat(supertypes, members)
                                .flatMap(type -> type.getAllInvolvedRawTypes().stream())
                                .map(JavaClass::getBaseComponentType)
                                .filter(type -> !type.isPrimitive())
                                .filter(type -> !type.getPackageName().startsWith("java.") && !isExported(type))
                                .forEach(type -> events.add(SimpleConditionEvent.violated(
                                        api, api.getName() + " exposes " + type.getName())));
                    }
                })
                .check(CLASSES);
    }

    private static boolean isExported(JavaClass javaClass) {
        return javaClass.getPackageName().startsWith(ROOT)
                && !javaClass.getPackageName().startsWith(ROOT + ".internal")
                && javaClass.getModifiers().contains(JavaModifier.PUBLIC)
                && !javaClass.getSimpleName().equals("package-info");
    }

    private static boolean isVisible(JavaMember member) {
        return (member.getModifiers().contains(JavaModifier.PUBLIC)
                        || member.getModifiers().contains(JavaModifier.PROTECTED))
                && !member.getModifiers().contains(JavaModifier.SYNTHETIC);
    }

    private static Stream<JavaType> types(JavaMember member) {
        return member.getAllInvolvedRawTypes().stream().map(JavaType.class::cast);
    }
}
