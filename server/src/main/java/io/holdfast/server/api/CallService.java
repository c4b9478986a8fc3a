// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.api;

import com.google.common.net.InetAddresses;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.holdfast.protocol.v1.CallBatch;
import io.holdfast.protocol.v1.CallRequest;
import io.holdfast.protocol.v1.CallResponse;
import io.holdfast.protocol.v1.CallsGrpc;
import io.holdfast.protocol.v1.Member;
import io.holdfast.protocol.v1.ResponseBatch;
import io.holdfast.protocol.v1.ServerFrame;
import io.holdfast.protocol.v1.StreamRefused;
import io.holdfast.server.access.Login;
import io.holdfast.server.admin.CallGuard;
import io.holdfast.server.config.Endpoint;
import io.holdfast.server.config.HostAddresses;
import io.holdfast.server.gateway.stream.ClusterDirectory;
import io.holdfast.server.gateway.stream.LeaderCalls;
import io.holdfast.server.raft.LastResult;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Receives the calls that other nodes pass to the leader. {@link CallGuard} has authenticated their callers. */
final class CallService extends CallsGrpc.CallsImplBase {
    /** Maximum number of calls in a batch. */
    static final int BATCH_CALLS = 32;

    /** Size up to which a response does not count, so that a large neighbour cannot displace that of a release. */
    private static final int TINY_BYTES = 64;

    /** Size above which a response ends its message, which therefore has room for it. */
    private static final int SHARING_BYTES = 2 << 10;

    private final LeaderCalls calls;
    private final ClusterDirectory directory;
    private final BytePool requests;
    private final BytePool answers;
    private final LastResult<List<Member>, List<String>> hosts = new LastResult<>(members -> members.stream()
            .map(member -> Endpoint.parse(member.getAddress()).host())
            .toList());

    CallService(LeaderCalls calls, ClusterDirectory directory, BytePool requests, BytePool answers) {
        this.calls = calls;
        this.directory = directory;
        this.requests = requests;
        this.answers = answers;
    }

    @Override
    public void call(CallBatch batch, StreamObserver<ResponseBatch> responses) {
        int count = batch.getCallsCount();
        if (count < 1 || count > BATCH_CALLS) {
            responses.onError(Status.INVALID_ARGUMENT
                    .withDescription("A batch has 1 to " + BATCH_CALLS + " calls, not " + count + ".")
                    .asException());
            return;
        }
        Login login = CallGuard.login();
        Responses out = new Responses((ServerCallStreamObserver<ResponseBatch>) responses, count, login.user());
        for (int i = 0; i < count; i++) {
            int index = i;
            CallRequest request = batch.getCalls(index);
            var _ = run(caller(login, request.getAddress()), request).thenAccept(response -> out.send(index, response));
        }
    }

    /**
     * Responses to one batch. Those that are ready together share a message. They count as unsent until gRPC has ended
     * the call. Safe for any thread.
     */
    private final class Responses {
        private final ServerCallStreamObserver<ResponseBatch> out;
        private final ResponseBatch.Builder ready = ResponseBatch.newBuilder();
        private final BytePool.Share unsent;
        private int missing;
        private long bytes;
        private boolean isEnded;

        Responses(ServerCallStreamObserver<ResponseBatch> out, int count, long user) {
            this.out = out;
            this.unsent = answers.share(user);
            this.missing = count;
            out.setOnCancelHandler(this::ended);
            out.setOnCloseHandler(this::ended);
        }

        synchronized void send(int index, CallResponse response) {
            if (isEnded) {
                return;
            }
            ready.addResponses(counted(response).toBuilder().setIndex(index));
            if (--missing == 0) {
                flush();
                out.onCompleted();
            } else if (response.getSerializedSize() > SHARING_BYTES) {
                flush();
            } else if (ready.getResponsesCount() == 1) {
                calls.execute(this::flush);
            }
        }

        private synchronized void flush() {
            if (!isEnded && ready.getResponsesCount() > 0) {
                out.onNext(ready.build());
                ready.clear();
            }
        }

        private CallResponse counted(CallResponse response) {
            int size = response.getSerializedSize();
            if (size > TINY_BYTES) {
                try {
                    unsent.resize(bytes + size);
                    bytes += size;
                } catch (ApiError full) {
                    return refusal(String.valueOf(full.getMessage()), true);
                }
            }
            return response;
        }

        private synchronized void ended() {
            isEnded = true;
            unsent.resize(0);
        }
    }

    private CompletableFuture<CallResponse> run(Login login, CallRequest request) {
        BytePool.Share queued = requests.share(login.user());
        try {
            queued.resize(request.getSerializedSize());
        } catch (ApiError full) {
            return CompletableFuture.completedFuture(refusal(String.valueOf(full.getMessage()), false));
        }
        return calls.call(login, request).whenComplete((response, failure) -> queued.resize(0));
    }

    private static CallResponse refusal(String detail, boolean isUncertain) {
        return CallResponse.newBuilder()
                .setUncertain(isUncertain)
                .setFrame(ServerFrame.newBuilder()
                        .setRefused(StreamRefused.newBuilder().setRetry(true).setDetail(detail)))
                .build();
    }

    /** Accepts the address of the caller only from a member, because quotas and the audit log use it. */
    private Login caller(Login login, String claimed) {
        boolean isForwarded = !claimed.equals(login.address())
                && claimed.length() < 64
                && InetAddresses.isInetAddress(claimed)
                && hosts.of(directory.members()).stream()
                        .flatMap(host -> HostAddresses.SYSTEM.known(host).stream())
                        .anyMatch(address -> address.getHostAddress().equals(login.address()));
        return isForwarded ? new Login(login.user(), login.name(), claimed, login.proof()) : login;
    }
}
