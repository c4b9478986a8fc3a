// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.ThreadFactoryBuilder;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.AccessTarget.CodeUnitAccessTarget;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaConstructor;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.holdfast.protocol.v1.Command;
import io.holdfast.server.node.Node;
import io.holdfast.server.threads.NodeThreads;
import java.util.List;
import java.util.Set;
import java.util.Timer;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks the names of classes, the creation of threads, and that the server has no rules for the kinds of objects. */
@Tag("slow")
class ArchitectureTest {
    /** The production classes of this module. */
    private static final JavaClasses CLASSES = new ClassFileImporter()
            .importUrl(Node.class.getProtectionDomain().getCodeSource().getLocation());

    /** Rules about operations belong to the options in the protobuf files, or to the state machine. */
    @Test
    void kindsOfObjects_areNamedOnlyByTheAuditOfForcedReleases() {
        Set<String> messages = messagesOfKinds();
        assertThat(messages).contains("io.holdfast.protocol.v1.DictCommand", "io.holdfast.protocol.v1.LockAcquire");

        noClasses()
                .that()
                .haveNameNotMatching(".*\\.(RemovalAudit|ScratchSession)(\\$.*)?") // the second is a client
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
    void threadsAndExecutors_areCreatedByOneFactory() {
        noClasses()
                .that()
                .doNotBelongToAnyOf(NodeThreads.class)
                .should()
                .accessTargetWhere(DescribedPredicate.describe("creates threads", ArchitectureTest::createsThreads))
                .check(CLASSES);
    }

    private static boolean createsThreads(JavaAccess<?> access) {
        if (!(access.getTarget() instanceof CodeUnitAccessTarget target)) {
            return false;
        }
        JavaClass owner = target.getOwner();
        List<JavaClass> parameters = target.getRawParameterTypes();
        if (target.getName().equals(JavaConstructor.CONSTRUCTOR_NAME)) {
            boolean takesTheFactory = owner.isAssignableTo(EventLoopGroup.class)
                    && parameters.stream().anyMatch(type -> type.isEquivalentTo(ThreadFactory.class));
            return !takesTheFactory
                    && Stream.of(
                                    Thread.class,
                                    ThreadFactory.class,
                                    Executor.class,
                                    Timer.class,
                                    ThreadFactoryBuilder.class)
                            .anyMatch(owner::isAssignableTo);
        }
        boolean usesTheDefaultExecutor = owner.isAssignableTo(CompletionStage.class)
                && target.getName().endsWith("Async")
                && parameters.stream().noneMatch(type -> type.isEquivalentTo(Executor.class));
        return usesTheDefaultExecutor
                || owner.isEquivalentTo(Executors.class)
                || target.getName().matches("delayedExecutor|commonPool|ofPlatform|ofVirtual|startVirtualThread");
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
