// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.api;

import com.google.common.net.InetAddresses;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.holdfast.protocol.v1.CallRequest;
import io.holdfast.protocol.v1.CallResponse;
import io.holdfast.protocol.v1.CallsGrpc;
import io.holdfast.protocol.v1.Member;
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
    public void call(CallRequest request, StreamObserver<CallResponse> responses) {
        ServerCallStreamObserver<CallResponse> out = (ServerCallStreamObserver<CallResponse>) responses;
        CompletableFuture<Boolean> ended = new CompletableFuture<>();
        out.setOnCancelHandler(() -> ended.complete(false));
        out.setOnCloseHandler(() -> ended.complete(true));
        Login login = caller(CallGuard.login(), request.getAddress());
        BytePool.Share unsent = answers.share(login.user());
        CompletableFuture<Void> unused = run(login, request)
                .thenAccept(response -> {
                    try {
                        unsent.resize(response.getSerializedSize());
                        out.onNext(response);
                    } catch (ApiError full) {
                        out.onNext(refusal(String.valueOf(full.getMessage()), true));
                    }
                    out.onCompleted();
                })
                .handle((sent, failure) -> true)
                .runAfterBoth(ended, () -> unsent.resize(0));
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
