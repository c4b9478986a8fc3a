// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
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
import io.holdfast.client.internal.object.KindDescriptor;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that the kinds stay apart, and the boundary between the API of the client and its implementation. */
@Tag("slow")
class ArchitectureTest {
    private static final String ROOT = "io.holdfast.client";

    /** Only the classes of the main source folder. */
    private static final JavaClasses CLASSES = new ClassFileImporter()
            .importUrl(
                    HoldfastClient.class.getProtectionDomain().getCodeSource().getLocation());

    @Test
    void implementationOfAKind_isUsedOnlyByTheRegistryAndTheClient() {
        List<String> kinds = CLASSES.stream()
                .filter(each -> each.isAssignableTo(KindDescriptor.class) && !each.isInterface())
                .map(JavaClass::getPackageName)
                .distinct()
                .toList();
        assertThat(kinds).isNotEmpty();
        for (String kind : kinds) {
            classes()
                    .that()
                    .resideInAPackage(kind)
                    .should()
                    .onlyHaveDependentClassesThat()
                    .resideInAnyPackage(kind, ROOT)
                    .check(CLASSES);
        }
    }

    @Test
    void packagesOfTheApi_doNotUseTheImplementation() {
        noClasses()
                .that()
                .resideInAPackage(ROOT + ".*")
                .should()
                .dependOnClassesThat()
                .resideInAPackage(ROOT + ".internal..")
                .check(CLASSES);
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
