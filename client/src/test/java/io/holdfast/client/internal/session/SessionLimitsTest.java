// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.session;

import static java.util.Collections.nCopies;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.holdfast.client.internal.codec.WireValues;
import io.holdfast.protocol.Batch;
import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.v1.Cells;
import io.holdfast.protocol.v1.ListValue;
import io.holdfast.protocol.v1.MapEntry;
import io.holdfast.protocol.v1.Value;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SessionLimitsTest {
    private final SessionLimits limits = new SessionLimits(1, 100, 50, 1 << 20);

    @Test
    void value_asLargeAsTheClusterTakes_passes_andALargerOneIsRefused() {
        Value most = WireValues.text("x".repeat(98)); // and two more bytes for tag and length
        assertThat(limits.checkedValue(most)).isSameAs(most);
        assertThatThrownBy(() -> limits.checkedValue(WireValues.text("x".repeat(99))))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("101 bytes")
                .hasMessageContaining("limits.value-bytes");
    }

    private static Value fingerprinted(Value value) {
        return value.toBuilder()
                .setFingerprint(ByteString.copyFrom(new byte[16]))
                .build();
    }

    @Test
    void fingerprint_isSentOnlyToAClusterThatKnowsIt_andNarrowsNoLimit() {
        SessionLimits current = new SessionLimits(1, 100, 100, 1_600, ClusterVersions.FINGERPRINTS);
        SessionLimits former = new SessionLimits(1, 100, 100, 1_600, ClusterVersions.FINGERPRINTS - 1);
        Value small = WireValues.text("x".repeat(80));
        Value large = WireValues.text("x".repeat(81));
        Value marked = fingerprinted(small);

        assertThat(List.of(current.checkedValue(marked), current.checkedKey(marked)))
                .containsOnly(marked);
        assertThat(List.of(former.checkedValue(marked), former.checkedKey(marked)))
                .containsOnly(small);
        assertThat(current.checkedValue(fingerprinted(large))).isEqualTo(large);
        assertThat(current.checkedBulk(nCopies(15, marked), Value::getSerializedSize))
                .containsOnly(marked);
        assertThat(current.checkedBulk(nCopies(16, marked), Value::getSerializedSize))
                .containsOnly(small);
        MapEntry entry = MapEntry.newBuilder().setKey(marked).setValue(marked).build();
        assertThat(current.checkedUpdate(nCopies(7, entry))).containsOnly(entry);
        assertThat(current.checkedUpdate(nCopies(8, entry)))
                .containsOnly(
                        MapEntry.newBuilder().setKey(small).setValue(small).build());
    }

    @Test
    void key_hasABoundOfItsOwn() {
        assertThat(limits.checkedKey(WireValues.text("x".repeat(48)))).isNotNull();
        assertThatThrownBy(() -> limits.checkedKey(WireValues.text("x".repeat(49))))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("the cluster takes 50 (for a key)");
    }

    @Test
    void cells_areAsLargeAsAValueTogether() {
        assertThat(limits.checkedCells(text(98))).isNotNull();
        assertThatThrownBy(() -> limits.checkedCells(text(99)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("limits.value-bytes");
    }

    private static Cells text(int length) {
        return Cells.newBuilder().setText("x".repeat(length)).build();
    }

    @Test
    void bulk_whileTheLimitsAreUnknown_isSplitAsThisReleaseTakesIt_butNotRefused() {
        Value large = Value.newBuilder().setText("x".repeat(1 << 20)).build();
        assertThat(SessionLimits.UNKNOWN.<Value>batch(10).split(Collections.nCopies(3, large)))
                .extracting(List::size)
                .containsExactly(2, 1);
        SessionLimits.UNKNOWN.checkBulk(10, 3 << 20);
        assertThatThrownBy(() -> SessionLimits.UNKNOWN.checkBulk(10_001, 1))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> limits.checkBulk(10, 1 << 20)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void update_whileTheLimitsAreUnknown_isSplitAsThisReleaseTakesIt_butNotRefused() {
        List<Value> keys = Collections.nCopies(2_001, Value.getDefaultInstance());
        assertThat(SessionLimits.UNKNOWN.<Value>batch(Batch.KEYS).split(keys))
                .extracting(List::size)
                .containsExactly(2_000, 1);
        SessionLimits.UNKNOWN.checkUpdate(10, 3 << 20);
        SessionLimits.UNKNOWN.checkUpdate(5_000, 1);
        assertThatThrownBy(() -> SessionLimits.UNKNOWN.checkUpdate(5_001, 1))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> limits.checkUpdate(10, 1 << 20)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void nesting_isRefusedBeforeTheClusterWouldRefuseIt() {
        SessionLimits wide = new SessionLimits(1, 1_000, 1_000, 1 << 20);
        assertThat(wide.checkedValue(nested(30))).isNotNull();
        assertThatThrownBy(() -> wide.checkedValue(nested(31)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("30 levels deep");
    }

    /** Returns a number within nested lists; {@code depth} includes the number itself. */
    private static Value nested(int depth) {
        return IntStream.range(1, depth)
                .boxed()
                .reduce(
                        WireValues.integer(1),
                        (inner, i) -> Value.newBuilder()
                                .setList(ListValue.newBuilder().addElements(inner))
                                .build(),
                        (a, b) -> b);
    }
}
