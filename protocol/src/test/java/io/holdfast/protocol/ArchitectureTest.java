// SPDX-License-Identifier: Apache-2.0
package io.holdfast.protocol;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that the protocol depends on protobuf and gRPC alone, so that each client can use it. */
@Tag("slow")
class ArchitectureTest {
    /** The production classes of this module, including generated ones. */
    private static final JavaClasses CLASSES = new ClassFileImporter()
            .importUrl(Limits.class.getProtectionDomain().getCodeSource().getLocation());

    @Test
    void protocol_dependsOnProtobufAndGrpcOnly() {
        classes()
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(
                        "io.holdfast.protocol..",
                        "java..",
                        "com.google.protobuf..",
                        "com.google.common.util.concurrent..",
                        "io.grpc..",
                        "org.jspecify.annotations..")
                .check(CLASSES);
    }

    @Test
    void generatedMessages_doNotDependOnOtherClassesOfTheProtocol() {
        noClasses()
                .that()
                .resideInAPackage("io.holdfast.protocol.v1")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("io.holdfast.protocol")
                .check(CLASSES);
    }
}
