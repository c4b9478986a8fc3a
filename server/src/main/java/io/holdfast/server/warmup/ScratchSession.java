// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.warmup;

import com.google.protobuf.ByteString;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.ClientFrame;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.DictCommand;
import io.holdfast.protocol.v1.DictGet;
import io.holdfast.protocol.v1.DictParameters;
import io.holdfast.protocol.v1.DictPut;
import io.holdfast.protocol.v1.DictQuery;
import io.holdfast.protocol.v1.Hello;
import io.holdfast.protocol.v1.KeepAlive;
import io.holdfast.protocol.v1.LockAcquire;
import io.holdfast.protocol.v1.LockCommand;
import io.holdfast.protocol.v1.LockParameters;
import io.holdfast.protocol.v1.LockRelease;
import io.holdfast.protocol.v1.OpenObject;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.QueueCommand;
import io.holdfast.protocol.v1.QueueGet;
import io.holdfast.protocol.v1.QueueParameters;
import io.holdfast.protocol.v1.QueuePut;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.protocol.v1.Request;
import io.holdfast.protocol.v1.Requests;
import io.holdfast.protocol.v1.Result;
import io.holdfast.protocol.v1.ServerFrame;
import io.holdfast.protocol.v1.Value;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

/**
 * Session that makes the most common calls. The Java client would load and compile a second copy of gRPC. One thread
 * uses it. A method throws {@link IOException} if the stream ends or is too slow.
 */
final class ScratchSession {
    private static final int KEYS = 10_000;
    private static final int CALLS_PER_ROUND = 5;

    /** Notices in a row after which the leader counts as too slow. */
    private static final int MOST_NOTICES = 16;

    private static final Value VALUE =
            Value.newBuilder().setBinary(ByteString.copyFrom(new byte[100])).build();

    private final ScratchStream stream;
    private final int burst;
    private final List<Long> unacknowledged = new ArrayList<>();
    private long sequence;
    private long nonce;
    private long dict;
    private long lock;
    private long queue;

    /** @param burst the number of puts in flight; a round has about as many keep-alives */
    ScratchSession(ScratchStream stream, int burst) {
        this.burst = burst;
        this.stream = stream;
    }

    /** Opens the session and its objects. */
    void open() throws IOException, InterruptedException {
        stream.send(ClientFrame.newBuilder()
                .setHello(Hello.newBuilder()
                        .setVersion(Limits.PROTOCOL_VERSION)
                        .setAcknowledgesAtOnce(true)
                        .setAcceptsNotices(true))
                .build());
        receive();
        dict = openObject(Parameters.newBuilder().setDict(DictParameters.getDefaultInstance()));
        lock = openObject(Parameters.newBuilder().setLock(LockParameters.getDefaultInstance()));
        queue = openObject(Parameters.newBuilder().setQueue(QueueParameters.getDefaultInstance()));
    }

    private long openObject(Parameters.Builder parameters) throws IOException, InterruptedException {
        OpenObject.Builder open =
                OpenObject.newBuilder().setName(parameters.getKindCase().name()).setParameters(parameters);
        return call(Command.newBuilder().setOpen(open)).getOpened().getObject();
    }

    /** Causes about eight log entries, and a quorum check. */
    void round() throws IOException, InterruptedException {
        call(put());
        LockCommand.Builder ofLock = LockCommand.newBuilder().setObject(lock);
        Reply grant = call(Command.newBuilder()
                .setLock(ofLock.setAcquire(LockAcquire.newBuilder().setOwnerTag(1))));
        long token = grant.getLock().getAcquired().getToken();
        call(Command.newBuilder()
                .setLock(ofLock.setRelease(
                        LockRelease.newBuilder().setOwnerTag(1).setToken(token))));
        QueueCommand.Builder ofQueue = QueueCommand.newBuilder().setObject(queue);
        call(Command.newBuilder().setQueue(ofQueue.setPut(QueuePut.newBuilder().addValues(VALUE))));
        call(Command.newBuilder().setQueue(ofQueue.setGet(QueueGet.newBuilder().setMax(1))));
        exchange(Stream.generate(() -> request(put())).limit(burst).toList());
        DictQuery.Builder get = DictQuery.newBuilder()
                .setObject(dict)
                .setGet(DictGet.newBuilder().setKey(key()));
        exchange(List.of(Request.newBuilder()
                .setQuery(Query.newBuilder().setId(sequence).setDict(get))
                .build()));
    }

    private Command.Builder put() {
        return Command.newBuilder()
                .setDict(DictCommand.newBuilder()
                        .setObject(dict)
                        .setPut(DictPut.newBuilder().setKey(key()).setValue(VALUE)));
    }

    private static Value.Builder key() {
        return Value.newBuilder().setText("key-" + ThreadLocalRandom.current().nextInt(KEYS));
    }

    private Request request(Command.Builder command) {
        command.setSequence(++sequence).addAllAcknowledged(unacknowledged);
        unacknowledged.clear();
        return Request.newBuilder().setCommand(command).build();
    }

    private Reply call(Command.Builder command) throws IOException, InterruptedException {
        for (int i = 0; i < burst / CALLS_PER_ROUND; i++) { // the entry of the call confirms them
            stream.send(ClientFrame.newBuilder()
                    .setKeepAlive(KeepAlive.newBuilder().setNonce(++nonce).setIdle(nonce % 2 == 0))
                    .build());
        }
        return exchange(List.of(request(command)));
    }

    /** Sends a frame for each request, waits for all results, and returns the last reply. */
    private Reply exchange(List<Request> requests) throws IOException, InterruptedException {
        for (Request request : requests) {
            stream.send(ClientFrame.newBuilder()
                    .setRequests(Requests.newBuilder().addRequests(request))
                    .build());
        }
        Reply last = Reply.getDefaultInstance();
        for (int left = requests.size(); left > 0; ) {
            for (Result result : receive().getResults().getResultsList()) {
                if (result.getOutcome().hasRefused() || result.getAnswer().hasRefused()) {
                    throw new IllegalStateException("a request was refused: " + result);
                }
                if (result.hasOutcome()) {
                    unacknowledged.add(result.getId());
                    last = result.getOutcome().getDone();
                }
                left -= result.hasParked() ? 0 : 1;
            }
        }
        return last;
    }

    private ServerFrame receive() throws IOException, InterruptedException {
        ServerFrame frame = stream.receive();
        for (int i = 0; i < MOST_NOTICES && frame.hasNotice(); i++) {
            frame = stream.receive();
        }
        if (!(frame.hasResults() || frame.hasKeepAlive() || frame.hasWelcome())) {
            throw new IOException("the stream has ended");
        }
        return frame;
    }
}
