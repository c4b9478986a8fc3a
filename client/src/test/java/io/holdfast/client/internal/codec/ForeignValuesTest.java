// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.codec;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.holdfast.protocol.v1.ListValue;
import io.holdfast.protocol.v1.Value;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Reads values with the hints that clients in other languages write. */
class ForeignValuesTest {
    private static Value list(ListValue.Flavor flavor) {
        return Value.newBuilder()
                .setList(ListValue.newBuilder().setFlavor(flavor).addElements(WireValues.integer(1)))
                .build();
    }

    @Test
    void tupleIsAList_andSetIsASet_andBothEqualWhatJavaWrites() {
        DynamicCodec codec = DynamicCodec.plain();
        assertThat(codec.decode(list(ListValue.Flavor.TUPLE), 1)).isEqualTo(List.of(1L));
        assertThat(codec.decode(list(ListValue.Flavor.FROZEN_SET), 1)).isEqualTo(Set.of(1L));
        assertThat(WireValues.equal(list(ListValue.Flavor.SET), codec.encode(Set.of(1L), 1)))
                .isTrue();
        assertThat(new WireValue(list(ListValue.Flavor.TUPLE))).isEqualTo(codec.encode(List.of(1L)));
    }

    @Test
    void keys_haveTheIdentityThatTheClusterGivesThem() {
        Value tuple = list(ListValue.Flavor.TUPLE).toBuilder()
                .setOriginal(ByteString.copyFromUtf8("Point"))
                .build();
        assertThat(WireValues.identity(tuple))
                .isEqualTo(WireValues.identity(list(ListValue.Flavor.LIST)))
                .isNotEqualTo(WireValues.identity(list(ListValue.Flavor.FROZEN_SET)));
    }
}
