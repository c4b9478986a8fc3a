// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.api;

import com.google.common.base.CharMatcher;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.channel.EventLoop;
import io.grpc.stub.StreamObserver;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.CallBatch;
import io.holdfast.protocol.v1.CallRequest;
import io.holdfast.protocol.v1.CallResponse;
import io.holdfast.protocol.v1.CallsGrpc;
import io.holdfast.protocol.v1.NotLeader;
import io.holdfast.protocol.v1.ResponseBatch;
import io.holdfast.protocol.v1.ServerFrame;
import io.holdfast.protocol.v1.StreamRefused;
import io.holdfast.server.access.Credentials;
import io.holdfast.server.config.Endpoint;
import io.holdfast.server.discovery.PeerChannels;
import io.holdfast.server.gateway.stream.LeaderCalls;
import java.net.ConnectException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Sends calls to the {@link CallService} of one leader. A call of gRPC costs more than a small request, so requests
 * with the same credentials share one if they arrive in the same turn of the event loop, or while earlier batches are
 * in flight. Only that loop uses this class, until it is closed.
 */
final class RemoteLeader implements AutoCloseable {
    /** Answer to a call that has reached no leader. */
    static final CallResponse NO_LEADER = CallResponse.newBuilder()
            .setFrame(ServerFrame.newBuilder().setNotLeader(NotLeader.getDefaultInstance()))
            .build();

    /** Less than the calls that the leader allows for one connection. Further ones would queue behind the waits. */
    private static final int CALLS_PER_CONNECTION = 900;

    /** Size above which a request goes alone. */
    private static final int SMALL_BYTES = 2 << 10;

    /** Shared batches in flight, above which the next one fills. The leader has as many small entries in flight. */
    private static final int MAX_IN_FLIGHT = 2;

    /** Longest time for which a batch fills, so that slow calls do not hold up others. */
    private static final int FILL_MILLIS = 10;

    private static final CharMatcher UNPRINTABLE = CharMatcher.inRange(' ', '~').negate();

    private final Endpoint address;
    private final PeerChannels channels;

    /** Has the number of a connection once for each of its calls. */
    private final Multiset<Integer> running = HashMultiset.create();

    /** Batches that have room and are not sent yet, by their credentials. */
    private final Map<String, Batch> filling = new HashMap<>();

    /** Has the credentials of each shared batch that is sent and has not ended. */
    private final Multiset<String> inFlight = HashMultiset.create();

    private volatile boolean isClosed;

    RemoteLeader(Endpoint address, PeerChannels channels) {
        this.address = address;
        this.channels = channels;
    }

    boolean isIdle() {
        return running.isEmpty() && filling.isEmpty();
    }

    /**
     * Returns the answer, on the event loop. The future never fails.
     *
     * @param mayWait true sends the call alone, because the leader counts all responses of a batch until the last one
     */
    CompletableFuture<CallResponse> send(String authorization, CallRequest call, boolean mayWait, EventLoop loop) {
        if (mayWait || !call.getFrame().hasRequests() || call.getSerializedSize() > SMALL_BYTES) {
            Batch alone = new Batch(authorization, loop);
            CompletableFuture<CallResponse> answer = alone.add(call);
            alone.send();
            return answer;
        }
        Batch batch = filling.computeIfAbsent(authorization, absent -> beginBatch(authorization, loop));
        CompletableFuture<CallResponse> answer = batch.add(call);
        if (batch.answers.size() == CallService.BATCH_CALLS) {
            batch.stopFilling();
        }
        return answer;
    }

    private Batch beginBatch(String authorization, EventLoop loop) {
        Batch batch = new Batch(authorization, loop);
        if (inFlight.count(authorization) < MAX_IN_FLIGHT) {
            loop.execute(batch::stopFilling);
        } else {
            var _ = loop.schedule(batch::stopFilling, FILL_MILLIS, TimeUnit.MILLISECONDS);
        }
        return batch;
    }

    private final class Batch implements StreamObserver<ResponseBatch> {
        final List<CompletableFuture<CallResponse>> answers = new ArrayList<>();
        private final CallBatch.Builder calls = CallBatch.newBuilder();
        private final String authorization;
        private final EventLoop loop;
        private int waitMillis;
        private int connection;
        private boolean isShared;

        Batch(String authorization, EventLoop loop) {
            this.authorization = authorization;
            this.loop = loop;
        }

        CompletableFuture<CallResponse> add(CallRequest call) {
            CompletableFuture<CallResponse> answer = new CompletableFuture<>();
            calls.addCalls(call);
            answers.add(answer);
            waitMillis = Math.max(waitMillis, call.getWaitMillis());
            return answer;
        }

        /** Sends a shared batch, unless that has happened. */
        void stopFilling() {
            if (filling.remove(authorization, this)) {
                isShared = true;
                inFlight.add(authorization);
                send();
            }
        }

        void send() {
            if (isClosed) {
                answers.forEach(answer -> answer.complete(NO_LEADER));
                return;
            }
            while (running.count(connection) >= CALLS_PER_CONNECTION) {
                connection++;
            }
            running.add(connection);
            try {
                CallsGrpc.newStub(channels.to(Integer.toString(connection), address))
                        .withInterceptors(Credentials.sending(forwarded(authorization)))
                        .withExecutor(loop)
                        .withMaxInboundMessageSize(4 * Limits.FRAME_BYTES)
                        .withDeadlineAfter(waitMillis + 2_000L, TimeUnit.MILLISECONDS)
                        .call(calls.build(), this);
            } catch (RuntimeException e) {
                onError(e);
            }
        }

        @Override
        public void onNext(ResponseBatch responses) {
            for (CallResponse response : responses.getResponsesList()) {
                answers.get(response.getIndex()).complete(response);
            }
        }

        @Override
        public void onError(Throwable failure) {
            end(failed(Status.fromThrowable(failure)));
        }

        @Override
        public void onCompleted() {
            end(failed(Status.UNKNOWN));
        }

        private void end(CallResponse forUnanswered) {
            running.remove(connection);
            answers.forEach(answer -> answer.complete(forUnanswered));
            if (isShared) {
                inFlight.remove(authorization);
                Batch next = filling.get(authorization);
                if (next != null && inFlight.count(authorization) < MAX_IN_FLIGHT) {
                    next.stopFilling();
                }
            }
        }
    }

    /**
     * Returns the header for the leader. Without one, it would take the certificate of this node for that of the
     * caller, and gRPC drops a header with a tab or another control character.
     */
    private static String forwarded(String authorization) {
        return authorization.isEmpty() ? "None" : UNPRINTABLE.replaceFrom(authorization, ' ');
    }

    private static CallResponse failed(Status status) {
        StreamRefused.Builder refused = StreamRefused.newBuilder().setDetail(String.valueOf(status.getDescription()));
        CallResponse.Builder response = NO_LEADER.toBuilder();
        switch (status.getCode()) {
            case UNIMPLEMENTED -> response.setFrame(LeaderCalls.unsupported());
            case UNAUTHENTICATED -> response.getFrameBuilder().setRefused(refused.setUnauthenticated(true));
            case RESOURCE_EXHAUSTED ->
                response.setUncertain(true).getFrameBuilder().setRefused(refused.setRetry(true));
            default -> response.setUncertain(!(status.getCause() instanceof ConnectException));
        }
        return response.build();
    }

    /** Fails the calls that have no answer. */
    @Override
    public void close() {
        isClosed = true;
        channels.close();
    }
}
