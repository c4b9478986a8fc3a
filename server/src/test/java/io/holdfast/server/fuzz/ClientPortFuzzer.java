// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.holdfast.protocol.v1.AdminGrpc;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Request;
import io.holdfast.protocol.v1.Result;
import io.holdfast.protocol.v1.SessionsGrpc;
import io.holdfast.protocol.v1.WatchesGrpc;
import io.holdfast.server.fixture.RawStream;
import io.holdfast.server.fixture.Requests;
import io.holdfast.server.fixture.SecureNode;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Sends random and damaged messages to each method of the client port. */
final class ClientPortFuzzer implements AutoCloseable {
    private static final MethodDescriptor.Marshaller<byte[]> BYTES = new MethodDescriptor.Marshaller<>() {
        @Override
        public InputStream stream(byte[] message) {
            return new ByteArrayInputStream(message);
        }

        @Override
        public byte[] parse(InputStream stream) {
            return new byte[0];
        }
    };

    /** Requests of one frame, and frames of one session. */
    private static final int BATCH = 40;

    private final SecureNode node;
    private final Mutations mutations;
    private final List<ManagedChannel> channels;
    private final List<Long> objects = new ArrayList<>();

    /** Number of commands that took effect. */
    long done;

    /** Number of requests that caused an internal error. */
    long faults;

    ClientPortFuzzer(SecureNode node, Mutations mutations) {
        this.node = node;
        this.mutations = mutations;
        this.channels = List.of(node.channel(node.login("app")), node.channel(node.anonymous()));
    }

    /** Sends random requests in one session, and waits until each frame is applied. Returns their number. */
    int sendRequests() {
        int sent = 0;
        try (RawStream stream = node.stream(node.login("app"))) {
            stream.send(RawStream.hello().setTtlMillis(300_000));
            assertThat(stream.next().hasWelcome()).isTrue();
            for (long sequence = 1; sent < BATCH * BATCH; sent += BATCH) {
                List<Request> frame = new ArrayList<>();
                while (frame.size() < BATCH) {
                    frame.add(mutations.random().nextInt(4) == 0 ? query() : command(sequence++));
                }
                frame.add(Requests.request(Requests.openValue(sequence, "fuzz/last")));
                stream.send(frame.toArray(Request[]::new));
                awaitOutcome(stream, sequence++);
            }
            stream.closeSession();
            while (!stream.next().hasSessionEnded()) {
                // Results of waits may precede the end.
            }
        }
        return sent;
    }

    private Request command(long sequence) {
        Command.Builder command = ((Command) mutations.fill(Command.newBuilder(), objects, 6)).toBuilder();
        if (mutations.random().nextInt(10) > 0) {
            command.clearGuards();
        }
        return Requests.request(command.setSequence(sequence).build());
    }

    private Request query() {
        Query.Builder query = ((Query) mutations.fill(Query.newBuilder(), objects, 5)).toBuilder();
        return Requests.request((mutations.random().nextInt(10) > 0 ? query.clearCursor() : query).build());
    }

    private void awaitOutcome(RawStream stream, long sequence) {
        Result result;
        do {
            result = stream.result();
            Refusal refusal = result.hasOutcome()
                    ? result.getOutcome().getRefused()
                    : result.getAnswer().getRefused();
            faults += refusal.getCode() == RefusalCode.INTERNAL ? 1 : 0;
            done += result.getOutcome().hasDone() ? 1 : 0;
            if (result.getOutcome().getDone().getOpened().getCreated()) {
                objects.add(result.getOutcome().getDone().getOpened().getObject());
                objects.subList(0, Math.max(0, objects.size() - 30)).clear();
            }
        } while (!result.hasOutcome() || result.getId() != sequence);
    }

    /** Makes calls with one to three messages of the method's type in any order, most of them damaged. */
    int sendCalls() throws Exception {
        List<MethodDescriptor<?, ?>> methods =
                new ArrayList<>(AdminGrpc.getServiceDescriptor().getMethods());
        IntStream.range(0, 8)
                .forEach(i -> methods.addAll(SessionsGrpc.getServiceDescriptor().getMethods()));
        IntStream.range(0, 8).forEach(i -> methods.add(WatchesGrpc.getWatchMethod()));
        List<CompletableFuture<Status>> ends = new ArrayList<>();
        int sent = 0;
        while (ends.size() < 5 * BATCH) {
            MethodDescriptor<?, ?> method = mutations.pick(methods);
            ClientCall<byte[], byte[]> call = start(method, ends);
            Message type = (Message)
                    ((MethodDescriptor.PrototypeMarshaller<?>) method.getRequestMarshaller()).getMessagePrototype();
            for (int messages = 1 + mutations.random().nextInt(3); messages > 0; messages--, sent++) {
                byte[] message =
                        mutations.fill(type.newBuilderForType(), objects, 7).toByteArray();
                call.sendMessage(mutations.random().nextInt(4) == 0 ? message : mutations.damage(message));
            }
            call.halfClose();
        }
        CompletableFuture.allOf(ends.toArray(CompletableFuture<?>[]::new)).get(1, TimeUnit.MINUTES);
        return sent;
    }

    private ClientCall<byte[], byte[]> start(MethodDescriptor<?, ?> method, List<CompletableFuture<Status>> ends) {
        CompletableFuture<Status> end = new CompletableFuture<>();
        ends.add(end);
        // A refusal of credentials takes 300 ms, so only a few batches have one.
        ManagedChannel channel = channels.get(mutations.random().nextInt(1_000) == 0 ? 1 : 0);
        ClientCall<byte[], byte[]> call = channel.newCall(
                method.toBuilder(BYTES, BYTES)
                        .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
                        .build(),
                CallOptions.DEFAULT);
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        end.complete(status);
                    }
                },
                new Metadata());
        call.request(Integer.MAX_VALUE);
        return call;
    }

    @Override
    public void close() {
        channels.forEach(ManagedChannel::shutdownNow);
    }
}
