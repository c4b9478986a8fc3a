// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.node;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

/** Tests the order in which the new connections of one event loop begin their handshakes. */
class FirstBytesTest {
    private final Queue<Runnable> turns = new ArrayDeque<>();
    private final HandshakeQueue handshakes = new HandshakeQueue(turns::add);
    private final List<Integer> begun = new ArrayList<>();
    private final List<EmbeddedChannel> connections = new ArrayList<>();

    @Test
    void eachTurn_beginsAFewHandshakes_andOfThoseThatWaitTheNewest() {
        connect(10);
        assertThat(begun).containsExactly(0, 1, 2, 3);
        assertThat(nextTurn()).containsExactly(9, 8, 7, 6);
        connect(1);
        assertThat(nextTurn()).containsExactly(10, 5, 4);

        assertThat(nextTurn()).isEmpty();
        assertThat(turns).as("an idle loop does not wake up").isEmpty();
        connect(1);
        assertThat(begun).containsExactly(11);
    }

    @Test
    void waitingConnection_isNotRead_andLaterPassesOnAllItsBytesInOrder() {
        connect(HandshakeQueue.PER_TURN + 1);
        EmbeddedChannel waiting = connections.get(HandshakeQueue.PER_TURN);
        waiting.writeInbound(bytes("CONNECT")); // only the first byte of a connection can request a relay
        assertThat(waiting.config().isAutoRead()).isFalse();
        assertThat(waiting.inboundMessages()).isEmpty();

        nextTurn();

        assertThat(waiting.config().isAutoRead()).isTrue();
        assertThat(waiting.inboundMessages()).containsExactly(bytes("PRI"), bytes("CONNECT"));
    }

    @Test
    void connectionThatEndsWhileItWaits_freesItsBytes_andItsPlaceInTheTurn() {
        connect(2 * HandshakeQueue.PER_TURN + 1);
        EmbeddedChannel givenUp = connections.get(8);
        ByteBuf more = bytes("more");
        givenUp.writeInbound(more);
        assertThat(givenUp.close().isSuccess()).isTrue();

        assertThat(more.refCnt()).isZero();
        assertThat(nextTurn()).containsExactly(7, 6, 5, 4);
    }

    private void connect(int count) {
        for (int i = 0; i < count; i++) {
            int number = connections.size();
            EmbeddedChannel connection =
                    new EmbeddedChannel(new FirstBytes(null, null, handshakes, () -> begun.add(number)));
            connections.add(connection);
            connection.writeInbound(bytes("PRI"));
        }
    }

    private List<Integer> nextTurn() {
        begun.clear();
        turns.remove().run();
        return begun;
    }

    private static ByteBuf bytes(String text) {
        return Unpooled.copiedBuffer(text, US_ASCII);
    }
}
