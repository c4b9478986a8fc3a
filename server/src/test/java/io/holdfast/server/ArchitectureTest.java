// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.holdfast.protocol.v1.Command;
import io.holdfast.server.node.Node;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the layers of the server, and that a single class names the kinds of objects. */
class ArchitectureTest {
    private static final String ROOT = "io.holdfast.server";

    /** All packages, from the lowest layer to the highest. A class may use its own package and those before it. */
    private static final List<String> LAYERS = List.of(
            ROOT + ".config",
            ROOT + ".metrics",
            ROOT + ".audit",
            ROOT + ".tls",
            ROOT + ".access",
            ROOT + ".http",
            ROOT + ".remote",
            ROOT + ".transport",
            ROOT + ".raft",
            ROOT + ".backup",
            ROOT + ".discovery",
            ROOT + ".gateway",
            ROOT + ".housekeeping",
            ROOT + ".admin",
            ROOT + ".health",
            ROOT + ".console",
            ROOT + ".node");

    /** The production classes of this module. */
    private static final JavaClasses CLASSES = new ClassFileImporter()
            .importUrl(Node.class.getProtectionDomain().getCodeSource().getLocation());

    @Test
    void eachPackage_hasALayer() {
        assertThat(CLASSES.stream().map(JavaClass::getPackageName).collect(Collectors.toSet()))
                .as("packages of the server; add a new one to LAYERS")
                .containsExactlyInAnyOrderElementsOf(LAYERS);
    }

    @Test
    void packages_useLowerLayersOnly() {
        for (int layer = 0; layer < LAYERS.size() - 1; layer++) {
            noClasses()
                    .that()
                    .resideInAPackage(LAYERS.get(layer))
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage(LAYERS.subList(layer + 1, LAYERS.size()).toArray(String[]::new))
                    .check(CLASSES);
        }
    }

    /** Rules about operations belong to the options in the protobuf files, or to the state machine. */
    @Test
    void kindsOfObjects_areNamedInOneClass() {
        Set<String> messages = messagesOfKinds();
        assertThat(messages).contains("io.holdfast.protocol.v1.DictCommand", "io.holdfast.protocol.v1.LockAcquire");

        noClasses()
                .that()
                .haveNameNotMatching(".*\\.gateway\\.Operations(\\$.*)?")
                .should()
                .dependOnClassesThat(
                        DescribedPredicate.describe("are messages of one kind", used -> messages.contains(outer(used))))
                .check(CLASSES);
    }

    /** Returns the classes of all messages in the files that define the commands of a kind. */
    private static Set<String> messagesOfKinds() {
        return Command.getDescriptor().getOneofs().get(0).getFields().stream()
                .map(field -> field.getMessageType())
                .filter(message -> message.findFieldByName("object") != null
                        && !message.getRealOneofs().isEmpty())
                .map(Descriptor::getFile)
                .distinct()
                .flatMap(ArchitectureTest::classes)
                .collect(Collectors.toSet());
    }

    private static Stream<String> classes(FileDescriptor file) {
        return file.getMessageTypes().stream()
                .map(message -> file.getOptions().getJavaPackage() + "." + message.getName());
    }

    /** Returns the name of the top-level class that contains the class. */
    private static String outer(JavaClass nested) {
        int end = nested.getName().indexOf('$');
        return end < 0 ? nested.getName() : nested.getName().substring(0, end);
    }

    @Test
    void classNames_sayWhatTheClassDoes() {
        noClasses()
                .should()
                .haveSimpleNameEndingWith("Manager")
                .orShould()
                .haveSimpleNameEndingWith("Helper")
                .orShould()
                .haveSimpleNameEndingWith("Util")
                .orShould()
                .haveSimpleNameEndingWith("Utils")
                .orShould()
                .haveSimpleNameEndingWith("Impl")
                .check(CLASSES);
    }
}
