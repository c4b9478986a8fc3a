// SPDX-License-Identifier: Apache-2.0
package io.holdfast.protocol.plain;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelOutboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.ChannelPromise;
import io.grpc.netty.shaded.io.netty.channel.embedded.EmbeddedChannel;
import io.grpc.netty.shaded.io.netty.util.ReferenceCountUtil;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PlainConnectionTest {
    private static final int MAX_BYTES = 300;
    private static final int READY_BYTES = 100;

    private final Random random = new Random(57);

    private record Frame(byte type, ByteString payload) {}

    private static final class End extends PlainConnection {
        final EmbeddedChannel socket;
        final List<Frame> frames = new ArrayList<>();
        final List<Throwable> failures = new ArrayList<>();
        int wanted = Integer.MAX_VALUE;
        int readyEvents;

        End(EmbeddedChannel socket) {
            super(socket, READY_BYTES);
            this.socket = socket;
            socket.pipeline().addLast(this);
        }

        @Override
        protected int maxPayloadBytes() {
            return MAX_BYTES;
        }

        @Override
        protected boolean wantsFrame() {
            return frames.size() < wanted;
        }

        @Override
        protected void frameReceived(byte type, byte[] payload) {
            frames.add(new Frame(type, ByteString.copyFrom(payload)));
        }

        @Override
        protected void becameReady() {
            readyEvents++;
        }

        @Override
        protected void failed(Throwable cause) {
            failures.add(cause);
        }

        @Override
        protected void closed() {}

        ByteBuf written() {
            socket.runPendingTasks();
            return Unpooled.wrappedBuffer(socket.outboundMessages().toArray(ByteBuf[]::new));
        }
    }

    @Test
    void frames_arriveWholeAndInOrder_howeverTheBytesAreSplit_andTheReceiverPauses() {
        for (int round = 0; round < 200; round++) {
            End sender = new End(new EmbeddedChannel());
            End receiver = new End(new EmbeddedChannel());
            List<Frame> sent = new ArrayList<>();
            for (int left = 1 + random.nextInt(8); left > 0; left--) {
                byte[] payload = new byte[random.nextBoolean() ? random.nextInt(3) : MAX_BYTES - random.nextInt(3)];
                random.nextBytes(payload);
                sent.add(new Frame((byte) left, ByteString.copyFrom(payload)));
                sender.send(PlainFrames.frame((byte) left, payload));
            }
            receiver.wanted = random.nextInt(sent.size() + 1);
            List<ByteBuf> parts = new ArrayList<>();
            for (ByteBuf all = sender.written(); all.isReadable(); ) {
                int bytes = Math.min(all.readableBytes(), 1 + random.nextInt(random.nextBoolean() ? 6 : 900));
                parts.add(Unpooled.copiedBuffer(all.readSlice(bytes)));
                receiver.socket.writeInbound(parts.get(parts.size() - 1));
            }
            assertThat(receiver.frames).isEqualTo(sent.subList(0, receiver.wanted));

            receiver.wanted = Integer.MAX_VALUE;
            receiver.deliver();

            assertThat(receiver.frames).isEqualTo(sent);
            assertThat(parts).allMatch(part -> part.refCnt() == 0);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {MAX_BYTES + 1, Integer.MAX_VALUE, -1})
    void lengthAboveTheLimit_failsAtItsHeader_andNothingFollows(int length) {
        End receiver = new End(new EmbeddedChannel());

        receiver.socket.writeInbound(Unpooled.buffer().writeByte(1).writeInt(length));
        receiver.socket.writeInbound(Unpooled.buffer().writeByte(1).writeInt(0));

        assertThat(receiver.frames).isEmpty();
        assertThat(receiver.failures)
                .singleElement()
                .asString()
                .contains(Integer.toUnsignedString(length) + " bytes; the limit is 300");
    }

    @Test
    void endOfTheConnection_freesAnIncompleteFrame() {
        End receiver = new End(new EmbeddedChannel());
        ByteBuf part = Unpooled.buffer().writeByte(1).writeInt(10);
        receiver.socket.writeInbound(part);

        receiver.close();
        receiver.socket.runPendingTasks();

        assertThat(part.refCnt()).isZero();
    }

    @Test
    void connection_isNotReady_untilTheSocketHasAcceptedItsBytes() {
        List<ChannelPromise> writes = new ArrayList<>();
        End sender = new End(new EmbeddedChannel(new ChannelOutboundHandlerAdapter() {
            @Override
            public void write(ChannelHandlerContext context, Object data, ChannelPromise promise) {
                ReferenceCountUtil.release(data);
                writes.add(promise);
            }
        }));
        sender.send(PlainFrames.frame((byte) 1, new byte[0]));
        assertThat(sender.isReady()).isTrue();
        sender.send(PlainFrames.frame((byte) 1, new byte[READY_BYTES]));
        sender.socket.runPendingTasks();

        assertThat(writes.get(0).trySuccess()).isTrue();
        assertThat(sender.isReady()).isFalse();
        assertThat(sender.readyEvents).isZero();
        assertThat(writes.get(1).trySuccess()).isTrue();
        assertThat(sender.isReady()).isTrue();
        assertThat(sender.readyEvents).isOne();
    }

    @Test
    void failedWrite_closesTheConnection_soThatNoFrameFollowsAGap() {
        OutOfMemoryError full = new OutOfMemoryError("direct memory of the test");
        End sender = new End(new EmbeddedChannel(new ChannelOutboundHandlerAdapter() {
            @Override
            public void write(ChannelHandlerContext context, Object data, ChannelPromise promise) {
                ReferenceCountUtil.release(data);
                throw full;
            }
        }));

        sender.send(PlainFrames.frame((byte) 1, new byte[1]));
        sender.socket.runPendingTasks();

        assertThat(sender.socket.isOpen()).isFalse();
        assertThat(sender.failures).containsExactly(full);
    }
}
