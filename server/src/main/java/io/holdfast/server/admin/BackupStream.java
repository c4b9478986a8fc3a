// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.admin;

import com.google.common.util.concurrent.Uninterruptibles;
import com.google.protobuf.ByteString;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.holdfast.protocol.v1.BackupChunk;
import io.holdfast.protocol.v1.BackupHeader;
import io.holdfast.protocol.v1.Identity;
import io.holdfast.server.backup.BackupFile;
import io.holdfast.server.raft.RaftNode;
import io.holdfast.statemachine.StateCursor;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.Semaphore;

/** Sends a backup only as fast as the caller reads it. One thread writes. */
final class BackupStream extends OutputStream {
    private static final Duration CATCH_UP = Duration.ofSeconds(10);
    private static final int CHUNK_BYTES = 256 << 10;

    /** Time after which a caller that reads nothing loses its backup. The store keeps old rows until then. */
    private static final long STALL_SECONDS = 60;

    private final ServerCallStreamObserver<BackupChunk> call;
    private final Semaphore ready = new Semaphore(0);

    /** Creates the stream. gRPC accepts handlers only while the method of the service runs. */
    BackupStream(StreamObserver<BackupChunk> caller) {
        this.call = (ServerCallStreamObserver<BackupChunk>) caller;
        call.setOnReadyHandler(ready::release);
    }

    /** Sends a state that contains the entry {@code minIndex}. Returns an empty chunk, which ends the call. */
    BackupChunk send(RaftNode raft, Identity node, long minIndex) throws IOException {
        Polling.until(
                CATCH_UP,
                () -> raft.info().getLastAppliedIndex() >= Math.max(0, minIndex),
                "this node has not applied entry " + minIndex + "; use another node");
        try (StateCursor state = raft.state().openCursor()) {
            BackupHeader header = BackupHeader.newBuilder()
                    .setCluster(node.getCluster())
                    .setClusterId(node.getClusterId())
                    .setNode(node.getNode())
                    .setIndex(state.appliedIndex())
                    .setRevision(state.revision())
                    .setTime(Instant.now().truncatedTo(ChronoUnit.SECONDS).toString())
                    .setClusterVersion(state.version())
                    .build();
            BackupFile.write(header, state, this);
        }
        return BackupChunk.getDefaultInstance();
    }

    @Override
    public void write(int oneByte) throws IOException {
        write(new byte[] {(byte) oneByte});
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        for (int sent = 0; sent < length; sent += CHUNK_BYTES) {
            awaitRoom();
            call.onNext(BackupChunk.newBuilder()
                    .setData(ByteString.copyFrom(bytes, offset + sent, Math.min(CHUNK_BYTES, length - sent)))
                    .build());
        }
    }

    private void awaitRoom() throws IOException {
        for (int seconds = 0; !call.isReady(); ) {
            if (call.isCancelled() || seconds >= STALL_SECONDS) {
                throw new IOException("the backup was not read for " + seconds + " s; request another one");
            }
            seconds += Uninterruptibles.tryAcquireUninterruptibly(ready, Duration.ofSeconds(1)) ? 0 : 1;
        }
    }
}
