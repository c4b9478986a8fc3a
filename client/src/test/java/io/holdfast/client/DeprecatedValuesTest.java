// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.client.codec.Codec;
import io.holdfast.client.codec.EncodedValue;
import io.holdfast.client.errors.DecodingException;
import io.holdfast.client.inspect.QueueInspection;
import io.holdfast.client.lock.DeadlockPolicy;
import io.holdfast.client.lock.LockOptions;
import io.holdfast.client.lock.OnDeadlock;
import io.holdfast.client.lock.RLockOptions;
import io.holdfast.client.queue.QueueInfo;
import io.holdfast.client.value.Typecode;
import io.holdfast.protocol.v1.Opaque;
import io.holdfast.protocol.v1.Value;
import java.lang.reflect.Type;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the deprecated codecs, options and constants, which need no cluster. */
@SuppressWarnings("deprecation")
class DeprecatedValuesTest {
    private static final Guard GUARD = new io.holdfast.client.object.Guard(3, 7);

    record Job(Guard guard, List<Integer> steps) {}

    private static <T> T roundTrip(Codec<T> codec, T value) {
        return codec.decode(codec.encode(value));
    }

    @Test
    void factoriesOfCodec_returnTheCodecsOfTheirTypes() {
        Codec<Integer> integers = Codec.of(Integer.class);

        assertThat(roundTrip(Codec.standard(), 5)).isEqualTo(5L);
        assertThat(roundTrip(integers, 5)).isEqualTo(5);
        assertThat(roundTrip(Codec.listOf(integers), List.of(1, 2))).containsExactly(1, 2);
        assertThat(roundTrip(Codec.mapOf(Codec.of(String.class), integers), Map.of("a", 1)))
                .isEqualTo(Map.of("a", 1));
        assertThat(roundTrip(Codec.nullable(integers), null)).isNull();
    }

    @Test
    void typed_ofAGenericType_decodesItsElements() {
        Type listOfIntegers = Job.class.getRecordComponents()[1].getGenericType();

        assertThat(roundTrip(Codec.standard().typed(listOfIntegers), List.of(1)))
                .isEqualTo(List.of(1));
    }

    @Test
    void guard_hasACodec_alsoAsAComponent() {
        Job job = new Job(GUARD, List.of(1));

        assertThat(roundTrip(Codec.of(Guard.class), GUARD)).isEqualTo(GUARD);
        assertThat(roundTrip(Codec.of(Job.class), job)).isEqualTo(job);
        assertThat(roundTrip(Codec.standard().readingOnly(Guard.class), GUARD)).isEqualTo(GUARD);
    }

    @Test
    void guard_thatWasStoredWithItsFormerName_isRead() throws Exception {
        Value fields = Value.parseFrom(Codecs.of(io.holdfast.client.object.Guard.class)
                .encode(new io.holdfast.client.object.Guard(3, 7))
                .toByteArray());
        EncodedValue stored = Codecs.parse(Value.newBuilder()
                .setOpaque(Opaque.newBuilder()
                        .setCodec("record:io.holdfast.client.Guard")
                        .setPayload(fields.toByteString()))
                .build()
                .toByteArray());

        assertThat(Codec.standard().decode(stored)).isEqualTo(GUARD);
        assertThat(Codec.standard().readingOnly(Guard.class).decode(stored)).isEqualTo(GUARD);
        assertThatThrownBy(() -> Codec.standard().readingOnly(Job.class).decode(stored))
                .isInstanceOf(DecodingException.class);
    }

    @Test
    void options_takeAndReturnOnDeadlock() {
        Duration delay = Duration.ofSeconds(2);
        for (OnDeadlock way : OnDeadlock.values()) {
            DeadlockPolicy policy = way == OnDeadlock.WAIT ? DeadlockPolicy.WAIT : DeadlockPolicy.REFUSE;

            assertThat(new LockOptions(true, delay, way)).isEqualTo(new LockOptions(true, delay, policy));
            assertThat(new RLockOptions(delay, way)).isEqualTo(new RLockOptions(delay, policy));
            assertThat(LockOptions.DEFAULT.onDeadlock(way).onDeadlock()).isSameAs(way);
            assertThat(RLockOptions.DEFAULT.onDeadlock(way).onDeadlock()).isSameAs(way);
            assertThat(roundTrip(Codec.of(OnDeadlock.class), way)).isSameAs(way);
        }
    }

    @Test
    void constants_areThoseOfTheEnums() {
        assertThat(OnDeadlock.values()).containsExactly(OnDeadlock.REFUSE, OnDeadlock.WAIT);
        assertThat(OnDeadlock.valueOf("WAIT")).isSameAs(DeadlockPolicy.WAIT);
        assertThat(QueueInspection.State.values())
                .containsExactly(
                        QueueInspection.State.OPEN, QueueInspection.State.DRAINING, QueueInspection.State.CLOSED);
        assertThat(QueueInspection.State.valueOf("CLOSED")).isSameAs(QueueInfo.State.CLOSED);
    }

    @Test
    void unsigned_readsAllBits() {
        assertThat(Typecode.unsigned(-1)).isEqualTo(new BigInteger("18446744073709551615"));
    }
}
