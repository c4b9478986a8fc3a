// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.stream;

import static io.holdfast.server.fixture.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.CloseCursor;
import io.holdfast.protocol.v1.NamesQuery;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.server.fixture.Configs;
import io.holdfast.statemachine.Kernel;
import io.holdfast.statemachine.access.Caller;
import io.holdfast.statemachine.store.MemoryStore;
import io.holdfast.statemachine.store.Store;
import io.holdfast.statemachine.store.StoreReader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests that cursors are closed, so that the store does not keep their data. */
class OpenCursorsTest {
    private final AtomicInteger snapshots = new AtomicInteger();
    /** Scans of cursors wait for this future. */
    private volatile CompletableFuture<Void> scans = CompletableFuture.completedFuture(null);

    private final Kernel kernel = new Kernel(new CountingStore());
    private final LeadingGateway leader = new LeadingGateway(Configs.of("cursors", Path.of("unused"), 1));
    private final OpenCursors cursors = new OpenCursors("n1");
    private final FakeClient client = new FakeClient();
    private final SessionStream stream = leader.connect(client);

    @AfterEach
    void close() {
        cursors.close();
        leader.close();
        assertThat(snapshots).hasValue(0);
    }

    private long opened() {
        Answer answer = cursors.open(stream, kernel);
        assertThat(answer.hasCursor()).as("%s", answer).isTrue();
        return answer.getCursor().getCursor();
    }

    /** Returns the answer to a query of a cursor. */
    private Answer ask(SessionStream by, FakeClient receiver, Query.Builder query) {
        int before = receiver.frames.size();
        cursors.query(by, query.build(), by.window.take(0, 0));
        eventually("it is answered", Duration.ofSeconds(10), () -> receiver.frames.size() > before);
        return receiver.frames.get(before).getResults().getResults(0).getAnswer();
    }

    private Answer ask(long cursor) {
        return ask(stream, client, names(cursor));
    }

    private static Query.Builder names(long cursor) {
        return Query.newBuilder()
                .setCursor(cursor)
                .setNames(NamesQuery.newBuilder().setLimit(1));
    }

    private static RefusalCode refused(Answer answer) {
        return answer.getRefused().getCode();
    }

    @Test
    void cursor_answers_untilItIsClosed() {
        long cursor = opened();
        assertThat(ask(cursor).hasNames()).isTrue();
        assertThat(snapshots).hasValue(1);
        Query.Builder close = Query.newBuilder().setCursor(cursor).setCloseCursor(CloseCursor.getDefaultInstance());
        assertThat(ask(stream, client, close)).isEqualTo(Answer.getDefaultInstance());
        assertThat(snapshots).hasValue(0);
        assertThat(refused(ask(cursor))).isEqualTo(RefusalCode.CURSOR_LOST);
    }

    @Test
    void cursor_ofAnotherStream_isLost() {
        long cursor = opened();
        FakeClient other = new FakeClient();
        SessionStream thief = leader.connect(other);
        assertThat(refused(ask(thief, other, names(cursor)))).isEqualTo(RefusalCode.CURSOR_LOST);
        assertThat(ask(cursor).hasNames()).isTrue();
    }

    @Test
    void session_thatHasTooMany_isRefusedOneMore() {
        for (int i = 0; i < Limits.CURSORS_PER_SESSION; i++) {
            opened();
        }
        Answer more = cursors.open(stream, kernel);
        assertThat(refused(more)).isEqualTo(RefusalCode.RESOURCE_EXHAUSTED);
        assertThat(more.getRefused().getBound()).isEqualTo("cursors-per-session");
        assertThat(snapshots).hasValue(Limits.CURSORS_PER_SESSION);
    }

    private SessionStream streamOf(long user, FakeClient receiver) {
        SessionStream connected = leader.connect(receiver);
        connected.identity.attached(new Caller(user, 0));
        return connected;
    }

    @Test
    void userThatHasAllCursors_leavesAShareForAnother() {
        List<SessionStream> greedy =
                Stream.generate(() -> streamOf(1, new FakeClient())).limit(64).toList();
        greedy.forEach(each -> IntStream.range(0, Limits.CURSORS_PER_SESSION).forEach(i -> cursors.open(each, kernel)));
        SessionStream further = streamOf(1, new FakeClient());
        assertThat(snapshots).hasValue(1_024);
        assertThat(cursors.open(further, kernel).getRefused().getBound()).isEqualTo("cursors-per-node");

        assertThat(cursors.open(streamOf(2, new FakeClient()), kernel).hasCursor())
                .isTrue();
        cursors.closeAll(greedy.get(0));
        assertThat(cursors.open(further, kernel).hasCursor()).isTrue();
    }

    @Test
    void userThatFillsTheQueueOfQueries_endsOnlyItsOwnStream() {
        SessionStream greedy = streamOf(1, new FakeClient());
        FakeClient receiver = new FakeClient();
        SessionStream other = streamOf(2, receiver);
        long cursor = cursors.open(greedy, kernel).getCursor().getCursor();
        RequestWindow window = greedy.window;
        scans = new CompletableFuture<>();
        try {
            cursors.query(greedy, names(cursor).build(), window.take(0, 0));
            eventually("the thread waits", Duration.ofSeconds(30), () -> scans.getNumberOfDependents() > 0);
            IntStream.range(0, 8_192)
                    .forEach(i -> cursors.query(greedy, names(cursor).build(), window.take(0, 0)));
            assertThat(greedy.isClosed()).isFalse();
            cursors.query(greedy, names(cursor).build(), window.take(0, 0));
            assertThat(greedy.isClosed()).isTrue();

            cursors.query(other, names(1).build(), window.take(0, 0));
        } finally {
            scans.complete(null);
        }
        eventually("it is answered", Duration.ofSeconds(30), () -> !receiver.frames.isEmpty());
        assertThat(receiver.frames.get(0).hasResults()).isTrue();
    }

    @Test
    void unusedCursor_isClosed() {
        long used = opened();
        long now = System.nanoTime();
        cursors.closeUnused(now + Duration.ofSeconds(30).toNanos());
        assertThat(ask(used).hasNames()).isTrue();
        cursors.closeUnused(now + Duration.ofMinutes(2).toNanos());
        assertThat(snapshots).hasValue(0);
        assertThat(refused(ask(used))).isEqualTo(RefusalCode.CURSOR_LOST);
    }

    @Test
    void stream_thatIsGone_takesItsCursorsAlong() {
        opened();
        opened();
        cursors.closeAll(stream);
        assertThat(snapshots).hasValue(0);
    }

    @Test
    void stream_endsWhileAReadOfItsCursorHangs() {
        long cursor = opened();
        scans = new CompletableFuture<>();
        try {
            cursors.query(stream, names(cursor).build(), stream.window.take(0, 0));
            eventually("the thread waits", Duration.ofSeconds(30), () -> scans.getNumberOfDependents() > 0);

            assertThat(CompletableFuture.runAsync(() -> cursors.closeAll(stream)))
                    .succeedsWithin(Duration.ofSeconds(30));
        } finally {
            scans.complete(null);
        }
        eventually("the cursor is closed", Duration.ofSeconds(30), () -> snapshots.get() == 0);
    }

    @Test
    void stream_thatWasGoneBefore_keepsNone() {
        stream.refuse("gone", false);
        opened();
        assertThat(snapshots).hasValue(0);
    }

    @Test
    void kernel_thatCloses_leavesNothingOpenInItsStore() {
        long cursor = opened();
        kernel.close();
        assertThat(snapshots).hasValue(0);
        assertThat(refused(ask(cursor))).isEqualTo(RefusalCode.CURSOR_LOST);
    }

    /** Store that counts its open snapshots. */
    private final class CountingStore implements Store {
        private final MemoryStore rows = new MemoryStore();

        @Override
        public StoreReader snapshot() {
            StoreReader snapshot = rows.snapshot();
            snapshots.incrementAndGet();
            return new StoreReader() {
                @Override
                public byte[] get(byte[] key) {
                    return snapshot.get(key);
                }

                @Override
                public RowIterator scan(byte[] from, byte[] to) {
                    scans.join();
                    return snapshot.scan(from, to);
                }

                @Override
                public Found last(byte[] from, byte[] to) {
                    return snapshot.last(from, to);
                }

                @Override
                public void close() {
                    snapshots.decrementAndGet();
                }
            };
        }

        @Override
        public void write(List<Change> changes) {
            rows.write(changes);
        }

        @Override
        public void checkpoint(Path folder) {
            rows.checkpoint(folder);
        }

        @Override
        public byte[] read(Path checkpoint, byte[] key) {
            return rows.read(checkpoint, key);
        }

        @Override
        public byte[] get(byte[] key) {
            return rows.get(key);
        }

        @Override
        public RowIterator scan(byte[] from, byte[] to) {
            return rows.scan(from, to);
        }

        @Override
        public Found last(byte[] from, byte[] to) {
            return rows.last(from, to);
        }

        @Override
        public void close() {
            rows.close();
        }
    }
}
