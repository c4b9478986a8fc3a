// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.stream;

import io.grpc.stub.StreamObserver;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.ClientFrame;
import io.holdfast.protocol.v1.Close;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Hello;
import io.holdfast.protocol.v1.Outcome;
import io.holdfast.protocol.v1.Request;
import io.holdfast.protocol.v1.Requests;
import io.holdfast.protocol.v1.Result;
import io.holdfast.protocol.v1.ServerFrame;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * Runs one command in a session of its own, over a stream within the process. So the command passes the same checks
 * of rights, limits and disks as that of a client, and the log needs no further type of item.
 */
final class LocalSession extends LocalStream {
    /** Maximum time to wait for each frame. */
    private static final int SECONDS = 10;

    /** Has at most Welcome, one result, a last frame, and an empty frame for the end of the stream. */
    private final BlockingQueue<ServerFrame> received = new LinkedBlockingQueue<>();

    Optional<Outcome> run(StreamObserver<ClientFrame> call, String host, Command command) throws IOException {
        try {
            Hello.Builder hello = Hello.newBuilder()
                    .setVersion(Limits.PROTOCOL_VERSION)
                    .setClientName("console")
                    .setHost(host);
            ServerFrame first = exchange(call, ClientFrame.newBuilder().setHello(hello));
            if (!first.hasWelcome()) {
                throw new IOException(
                        first.hasRefused()
                                ? first.getRefused().getDetail()
                                : "this node could not open a session, and has changed nothing; try again on the leader");
            }
            Request.Builder request =
                    Request.newBuilder().setCommand(command.toBuilder().setSequence(1));
            ServerFrame answer = exchange(
                    call,
                    ClientFrame.newBuilder().setRequests(Requests.newBuilder().addRequests(request)));
            if (answer.hasResults()) {
                exchange(call, ClientFrame.newBuilder().setClose(Close.getDefaultInstance()));
            }
            return answer.getResults().getResultsList().stream()
                    .filter(Result::hasOutcome)
                    .map(Result::getOutcome)
                    .findAny();
        } finally {
            call.onCompleted();
        }
    }

    /** Returns the next frame; an empty one if there is none in time. */
    private ServerFrame exchange(StreamObserver<ClientFrame> call, ClientFrame.Builder frame) {
        call.onNext(frame.build());
        try {
            return Objects.requireNonNullElse(
                    received.poll(SECONDS, TimeUnit.SECONDS), ServerFrame.getDefaultInstance());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return ServerFrame.getDefaultInstance();
        }
    }

    @Override
    public void onNext(ServerFrame frame) {
        received.add(frame);
    }

    @Override
    public void onError(Throwable failure) {
        onCompleted();
    }

    @Override
    public void onCompleted() {
        received.add(ServerFrame.getDefaultInstance());
    }
}
