// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.transport;

import static io.holdfast.server.fixture.Eventually.eventuallyGet;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.ratis.proto.RaftProtos;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.LifeCycle;

/** State machine without a state. It records how Ratis calls it, and runs actions of the test in these calls. */
public final class RecordingMachine extends BaseStateMachine {
    public final List<Call> calls = new CopyOnWriteArrayList<>();

    /** Actions by the name of the method that runs them. */
    public final Map<String, Runnable> during = new ConcurrentHashMap<>();

    /** Future for which the thread of the log waits before each sync. */
    public volatile CompletableFuture<Void> sync = CompletableFuture.completedFuture(null);

    public volatile SnapshotInfo snapshot;
    volatile RaftServer.Division division;

    /** Call of a method, with the term of the server at that time. */
    public record Call(String method, Object argument, Thread thread, boolean holdsServerLock, long term) {}

    private void record(String method, Object argument) {
        RaftServer.Division now = division;
        calls.add(new Call(
                method,
                argument,
                Thread.currentThread(),
                now != null && Thread.holdsLock(now),
                now == null ? 0 : now.getInfo().getCurrentTerm()));
        during.getOrDefault(method, () -> {}).run();
    }

    /** Returns the calls of a method so far. */
    public List<Call> calls(String method) {
        return calls.stream().filter(call -> call.method().equals(method)).toList();
    }

    /** Waits for the first call of a method. */
    public Call await(String method) {
        return eventuallyGet(
                method + " is called",
                ScriptedGroup.PATIENCE,
                () -> calls(method).get(0));
    }

    @Override
    public void initialize(RaftServer server, RaftGroupId group, RaftStorage storage) throws IOException {
        super.initialize(server, group, storage);
        getLifeCycle().startAndTransition(() -> record("initialize", storage));
        if (snapshot != null) {
            setLastAppliedTermIndex(snapshot.getTermIndex());
        }
    }

    @Override
    public SnapshotInfo getLatestSnapshot() {
        return snapshot;
    }

    @Override
    public void pause() {
        record("pause", "");
        getLifeCycle().transition(LifeCycle.State.PAUSING);
        getLifeCycle().transition(LifeCycle.State.PAUSED);
    }

    @Override
    public void reinitialize() {
        getLifeCycle().startAndTransition(() -> record("reinitialize", ""));
        setLastAppliedTermIndex(snapshot.getTermIndex());
    }

    @Override
    public TransactionContext startTransaction(RaftClientRequest request) {
        record("startTransaction", request.getMessage());
        return TransactionContext.newBuilder()
                .setStateMachine(this)
                .setClientRequest(request)
                .setStateMachineContext(request.getMessage())
                .build();
    }

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
        record("applyTransaction", transaction);
        updateLastAppliedTermIndex(TermIndex.valueOf(transaction.getLogEntry()));
        return CompletableFuture.completedFuture(Message.EMPTY);
    }

    @Override
    public long takeSnapshot() {
        record("takeSnapshot", "");
        return -1;
    }

    @Override
    public CompletableFuture<Void> flush(long index) {
        record("flush", index);
        return sync;
    }

    @Override
    public void notifyLeaderReady() {
        record("notifyLeaderReady", "");
    }

    @Override
    public void notifyNotLeader(Collection<TransactionContext> pending) {
        record("notifyNotLeader", "");
    }

    @Override
    public void notifyFollowerSlowness(RaftProtos.RoleInfoProto leader, RaftPeer follower) {
        record("notifyFollowerSlowness", follower.getId());
    }

    @Override
    public void notifyLogFailed(Throwable cause, LogEntryProto entry) {
        record("notifyLogFailed", cause);
    }
}
