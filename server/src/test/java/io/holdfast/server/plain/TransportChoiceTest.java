// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.plain;

import static io.holdfast.protocol.plain.PlainFrames.OFFER;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.ByteBufUtil;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class TransportChoiceTest {
    private final Random random = new Random(57);

    @Test
    void onlyTheWholeOffer_choosesPlainFrames_andGrpcMissesNoByte() {
        for (int round = 0; round < 1_000; round++) {
            byte[] sent = Arrays.copyOf(OFFER.toByteArray(), OFFER.size() + 3);
            int changed = random.nextInt(sent.length);
            sent[changed]++;
            List<String> chosen = new ArrayList<>();
            EmbeddedChannel socket =
                    new EmbeddedChannel(new TransportChoice(() -> chosen.add("plain"), () -> chosen.add("grpc")));

            for (int at = 0, bytes; at < sent.length; at += bytes) {
                bytes = random.nextInt(sent.length - at + 1);
                socket.writeInbound(Unpooled.copiedBuffer(sent, at, bytes));
            }

            boolean isOffer = changed >= OFFER.size();
            ByteBuf passed = Unpooled.wrappedBuffer(socket.inboundMessages().toArray(ByteBuf[]::new));
            assertThat(chosen).containsExactly(isOffer ? "plain" : "grpc");
            assertThat(ByteBufUtil.getBytes(passed))
                    .isEqualTo(Arrays.copyOfRange(sent, isOffer ? OFFER.size() : 0, sent.length));
        }
    }
}
