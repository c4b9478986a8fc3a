// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.SessionId;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.namespace.NamespaceDsl;
import io.holdfast.statemachine.namespace.NamespaceTables;
import io.holdfast.statemachine.queue.QueueDsl;
import io.holdfast.statemachine.queue.QueueTables;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.value.ValueDsl;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that an entry needs a limited part of the heap, however large the values are. */
class LargeValuesTest {
    private static final int MEBI = 1 << 20;
    /** Maximum number of rows that one entry removes. */
    private static final int SHARE = 3;
    /** Work to read fewer than {@code SHARE} rows of 1 MiB. */
    private static final int FEW_MEBI = (SHARE - 1) << 10;

    private final Script script = new Script();
    private final SessionId a = script.session("a");
    private final Value large = Value.newBuilder()
            .setBinary(ByteString.copyFrom(new byte[MEBI - 100]))
            .build();

    private int rows(Table<?> table) {
        return script.view().scan(table, table.key(), Integer.MAX_VALUE).size();
    }

    /** Checks that each entry, which may read only a few MiB, removes at least one row, and only a few. */
    private void requireGoneLittleByLittle(Table<?> table, int left) {
        assertThat(rows(table)).isBetween(left - SHARE, left);
        for (int before = rows(table); before > 0; before = rows(table)) {
            script.tick(0);
            assertThat(rows(table)).isBetween(before - SHARE, before - 1);
        }
        script.finish();
        assertThat(rows(Tables.SWEEPS)).isZero();
    }

    @Test
    void clearedQueue_isSweptAFewLargeItemsAnEntry() {
        script.play("a open Q queue | a created");
        ObjectId queue = script.object("Q");
        for (int i = 0; i < 12; i++) {
            script.call(a, QueueDsl.put(queue, List.of(large), null));
        }
        script.work(FEW_MEBI);
        script.call(a, QueueDsl.clear(queue));
        requireGoneLittleByLittle(QueueTables.QUEUE_ITEMS, 12);
    }

    @Test
    void deletedNamespace_isSweptAFewLargeAttributesAnEntry() {
        script.play("a open N namespace | a created");
        ObjectId namespace = script.object("N");
        for (int i = 0; i < 12; i++) {
            script.call(a, NamespaceDsl.set(namespace, "n" + i, large));
        }
        script.work(FEW_MEBI);
        script.play("a delete N | a true");
        requireGoneLittleByLittle(NamespaceTables.NAMESPACE_ATTRIBUTES, 12);
    }

    @Test
    void smallRows_areSweptManyAnEntry() {
        script.play("a open Q queue | a created");
        ObjectId queue = script.object("Q");
        script.call(a, QueueDsl.put(queue, Collections.nCopies(150, TestValues.integer(1)), null));
        script.call(a, QueueDsl.clear(queue));
        assertThat(rows(QueueTables.QUEUE_ITEMS)).isZero();
        assertThat(rows(Tables.SWEEPS)).isZero();
    }

    @Test
    void deliveriesOfASession_haveABoundInBytes_andComeBackAFewWithEachEntry() {
        script.play("a open Q queue | a created");
        ObjectId queue = script.object("Q");
        SessionId consumer = script.session("b");
        long most = Limits.DELIVERY_BYTES_PER_SESSION / MEBI + 1;
        for (int i = 0; i < most + 2; i++) {
            script.call(a, QueueDsl.put(queue, List.of(large), null));
        }
        for (int i = 1; i <= most; i++) {
            assertThat(script.call(consumer, QueueDsl.receive(queue, 1, 0L)).hasDone())
                    .isTrue();
        }
        Refusal refusal = script.call(consumer, QueueDsl.receive(queue, 1, 0L)).getRefused();
        assertThat(refusal.getBound()).isEqualTo("deliveries-per-session");
        script.call(consumer, QueueDsl.acknowledge(queue, List.of(1L)));
        assertThat(script.call(consumer, QueueDsl.receive(queue, 1, 0L)).hasDone())
                .isTrue();
        long before = script.inspect(queue).getQueue().getSize();
        script.close(consumer);
        for (; script.applied().ended().isEmpty(); script.tick(0)) {
            long size = script.inspect(queue).getQueue().getSize();
            assertThat(size).isBetween(before + 1, before + most / 3);
            before = size;
        }
        assertThat(script.inspect(queue).getQueue().getSize()).isEqualTo(most + 1);
        assertThat(rows(QueueTables.QUEUE_DELIVERIES)).isZero();
    }

    @Test
    void integerThatIsTooLarge_isNotToldInFull() {
        script.play("a open V value q 0 | a created");
        Value number = Value.newBuilder()
                .setBigInteger(ByteString.copyFrom(new byte[] {1}).concat(ByteString.copyFrom(new byte[100_000])))
                .build();
        Refusal refusal =
                script.call(a, ValueDsl.set(script.object("V"), number)).getRefused();
        assertThat(refusal.getDetail()).contains("of 800001 bits").hasSizeLessThan(200);
    }
}
