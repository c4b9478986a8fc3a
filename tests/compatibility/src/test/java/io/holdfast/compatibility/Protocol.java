// SPDX-License-Identifier: Apache-2.0
package io.holdfast.compatibility;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import io.holdfast.protocol.v1.OptionsProto;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** The messages and services of all protobuf files of the protocol. */
final class Protocol {
    private final Facts facts = new Facts();

    private Protocol() {}

    static Facts describe() throws ReflectiveOperationException {
        Protocol protocol = new Protocol();
        for (Path source : Sources.files("protocol/src/main/proto")) {
            List<String> names = Sources.matches(Sources.text(source), "java_outer_classname = \"(\\w+)\"");
            if (names.isEmpty()) {
                throw new AssertionError(source + " has no option java_outer_classname; add it");
            }
            FileDescriptor file =
                    (FileDescriptor) Class.forName(OptionsProto.class.getPackageName() + "." + names.get(0))
                            .getMethod("getDescriptor")
                            .invoke(null);
            file.getMessageTypes().forEach(protocol::message);
            file.getEnumTypes().forEach(protocol::enumeration);
            file.getServices().forEach(protocol::service);
        }
        return protocol.facts;
    }

    private void message(Descriptor message) {
        facts.add(message.getFullName(), "is a message");
        message.getFields().forEach(this::field);
        message.getNestedTypes().forEach(this::message);
        message.getEnumTypes().forEach(this::enumeration);
    }

    private void field(FieldDescriptor field) {
        String rule = "";
        OneofDescriptor oneof = field.getRealContainingOneof();
        if (field.isRepeated()) {
            rule = "repeated ";
        } else if (oneof != null) {
            rule = "oneof " + oneof.getName() + " ";
        } else if (field.toProto().getProto3Optional()) {
            rule = "optional ";
        }
        String type = switch (field.getJavaType()) {
            case MESSAGE -> field.getMessageType().getFullName();
            case ENUM -> field.getEnumType().getFullName();
            default -> field.getType().name().toLowerCase(Locale.ROOT);
        };
        facts.add(field.getFullName(), "is " + field.getNumber() + " " + rule + type);
        if (field.getOptions().hasExtension(OptionsProto.since)) {
            facts.requires(
                    field.getFullName(), "cluster version " + field.getOptions().getExtension(OptionsProto.since));
        }
    }

    private void enumeration(EnumDescriptor type) {
        facts.add(type.getFullName(), "is an enum");
        type.getValues()
                .forEach(value -> facts.add(type.getFullName() + "." + value.getName(), "is " + value.getNumber()));
    }

    private void service(ServiceDescriptor service) {
        for (MethodDescriptor method : service.getMethods()) {
            facts.add(
                    method.getFullName(),
                    "maps " + (method.isClientStreaming() ? "stream " : "")
                            + method.getInputType().getFullName() + " to "
                            + (method.isServerStreaming() ? "stream " : "")
                            + method.getOutputType().getFullName());
        }
    }
}
