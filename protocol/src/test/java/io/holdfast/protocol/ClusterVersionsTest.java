// SPDX-License-Identifier: Apache-2.0
package io.holdfast.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.ExtensionRegistry;
import com.google.protobuf.TextFormat;
import io.holdfast.protocol.v1.OptionsProto;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterVersionsTest {
    private static final String TREE = """
            name: 'tree.proto' syntax: 'proto3'
            enum_type {
              name: 'Color'
              value { name: 'OLD' number: 0 }
              value { name: 'NEW' number: 1 options { [holdfast.v1.value_since]: 9 } }
            }
            message_type {
              name: 'Tree'
              field { name: 'child' number: 1 type_name: 'Tree' }
              field { name: 'children' number: 2 type_name: 'Tree' label: LABEL_REPEATED }
              field { name: 'color' number: 3 type_name: 'Color' }
              field { name: 'colors' number: 4 type_name: 'Color' label: LABEL_REPEATED }
              field { name: 'size' number: 5 type: TYPE_UINT32 options { [holdfast.v1.since]: 7 } }
              field { name: 'graft' number: 6 type_name: 'Tree' options { [holdfast.v1.since]: 8 } }
            }
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            child { children { color: OLD } }                   | 1
            child { size: 0 }                                   | 1
            child { color: 77 }                                 | 1
            size: 1                                             | 7
            child { child { child { size: 1 } } }               | 7
            children {} children { child { size: 1 } }          | 7
            size: 1 child { graft {} }                          | 8
            child { color: NEW }                                | 9
            graft { children { colors: OLD colors: NEW } }      | 9
            """)
    void requiredVersion_isTheHighestAtAnyDepth(String tree, int version) throws Exception {
        ExtensionRegistry options = ExtensionRegistry.newInstance();
        OptionsProto.registerAllExtensions(options);
        FileDescriptor file = FileDescriptor.buildFrom(
                TextFormat.parse(TREE, options, FileDescriptorProto.class), new FileDescriptor[0]);
        DynamicMessage.Builder message = DynamicMessage.newBuilder(file.findMessageTypeByName("Tree"));
        TextFormat.merge(tree, message);

        assertThat(ClusterVersions.requiredBy(message.build())).isEqualTo(version);
    }
}
