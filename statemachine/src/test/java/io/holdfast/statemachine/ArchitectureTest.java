// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine;

import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import io.holdfast.statemachine.core.KindMachine;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Rules that keep the state machine deterministic, and its kinds apart. */
class ArchitectureTest {
    private static final String ROOT = "io.holdfast.statemachine";

    /** Shared packages. All other packages have the rules of a kind. */
    private static final List<String> SHARED = List.of(
            ROOT + ".log",
            ROOT + ".rows",
            ROOT + ".store",
            ROOT + ".values",
            ROOT + ".access",
            ROOT + ".history",
            ROOT + ".usage",
            ROOT + ".core",
            ROOT + ".contents",
            ROOT + ".cells");

    /** Classes of the module, without its tests. */
    private static final JavaClasses CLASSES = new ClassFileImporter()
            .importUrl(Kernel.class.getProtectionDomain().getCodeSource().getLocation());

    private static void check(ArchRule rule) {
        rule.check(CLASSES);
    }

    @Test
    void stateMachine_dependsNeitherOnReplicationNorOnNetwork() {
        check(noClasses()
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("org.apache.ratis..", "io.grpc..", "java.net.."));
    }

    @Test
    void stateMachine_hasNoClockAndNoRandomness() {
        check(noClasses().should().dependOnClassesThat().resideInAnyPackage("java.time.."));
        check(noClasses()
                .should()
                .callMethod(System.class, "nanoTime")
                .orShould()
                .callMethod(System.class, "currentTimeMillis")
                .orShould()
                .callMethod(Math.class, "random")
                .orShould()
                .callMethod(System.class, "identityHashCode", Object.class));
        check(noClasses()
                .should()
                .dependOnClassesThat()
                .areAssignableTo(Random.class)
                .orShould()
                .dependOnClassesThat()
                .areAssignableTo(UUID.class)
                .orShould()
                .dependOnClassesThat()
                .haveNameMatching("java\\.util\\.(random\\..*|SplittableRandom)"));
    }

    @Test
    void stateMachine_hasNoThreads() {
        check(noClasses().should().dependOnClassesThat().resideInAnyPackage("java.util.concurrent.."));
        check(noClasses().should().dependOnClassesThat().areAssignableTo(Thread.class));
        check(noClasses().should().dependOnClassesThat().areAssignableTo(ThreadLocal.class));
    }

    @Test
    void stateMachine_readsAndWritesNothingButItsStore() {
        check(noClasses()
                .that()
                .resideOutsideOfPackage("io.holdfast.statemachine.store")
                .and()
                // generated messages can be read from and written to streams
                .resideOutsideOfPackages("io.holdfast.statemachine.log", "io.holdfast.statemachine.rows")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("java.io..", "java.nio.file..", "java.nio.channels..", "org.rocksdb.."));
    }

    /**
     * The first reflection on a message loads hundreds of classes, and the texts depend on the version of the library.
     */
    @Test
    void stateMachine_doesNotReflectOnMessages() {
        check(noClasses()
                .that()
                .resideOutsideOfPackages("io.holdfast.statemachine.log", "io.holdfast.statemachine.rows")
                .should()
                .dependOnClassesThat()
                .haveNameMatching("com\\.google\\.protobuf\\.(TextFormat|Descriptors|util\\.).*"));
    }

    /** Hash maps and hash sets are iterated in an order that differs between nodes. */
    @Test
    void stateMachine_hasNoHashMap() {
        check(noClasses()
                .that()
                .resideOutsideOfPackages("io.holdfast.statemachine.log", "io.holdfast.statemachine.rows")
                .should()
                .callConstructorWhere(target(owner(type(HashMap.class))))
                .orShould()
                .callConstructorWhere(target(owner(type(HashSet.class)))));
    }

    /** A new package is either in {@link #SHARED}, or it has a kind, and then it depends on no other kind. */
    @Test
    void packagesOfKinds_haveAMachine_andDoNotDependOnEachOther() {
        Set<String> kinds = new TreeSet<>();
        CLASSES.forEach(type -> kinds.add(type.getPackageName()));
        kinds.removeAll(SHARED);
        kinds.remove(ROOT);
        assertThat(kinds).isNotEmpty();
        for (String kind : kinds) {
            assertThat(CLASSES.that(resideInAPackage(kind)).that(assignableTo(KindMachine.class)))
                    .as("machines in " + kind + "; add a package without one to SHARED")
                    .isNotEmpty();
            Set<String> allowed = new TreeSet<>(SHARED);
            allowed.add(kind);
            check(noClasses().that().resideInAPackage(kind).should().dependOnClassesThat(inModuleBut(allowed)));
        }
    }

    private static DescribedPredicate<JavaClass> inModuleBut(Set<String> packages) {
        return DescribedPredicate.describe(
                "are in the module but not in " + packages,
                type -> type.getPackageName().startsWith(ROOT) && !packages.contains(type.getPackageName()));
    }

    @Test
    void noClass_hasAMeaninglessName() {
        check(noClasses()
                .should()
                .haveSimpleNameEndingWith("Manager")
                .orShould()
                .haveSimpleNameEndingWith("Helper")
                .orShould()
                .haveSimpleNameEndingWith("Util")
                .orShould()
                .haveSimpleNameEndingWith("Utils")
                .orShould()
                .haveSimpleNameEndingWith("Impl"));
    }
}
