// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.client.errors.ClientClosedException;
import io.holdfast.client.errors.SessionLostException;
import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.command.PagedRead;
import io.holdfast.client.internal.command.ReadCursor;
import io.holdfast.client.internal.command.StaleReads;
import io.holdfast.client.internal.command.TypedQuery;
import io.holdfast.client.internal.concurrent.Callbacks;
import io.holdfast.client.internal.session.CursorLostException;
import io.holdfast.client.internal.session.SessionKeeper;
import io.holdfast.client.internal.session.SessionOptions;
import io.holdfast.client.internal.session.SessionStateNotifier;
import io.holdfast.client.internal.transport.ChannelSecurity;
import io.holdfast.client.internal.transport.NettyChannels;
import io.holdfast.client.internal.transport.Observers;
import io.holdfast.protocol.v1.NamesQuery;
import io.holdfast.protocol.v1.Query;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests reads at one point in time while connections and leaders fail. */
@Timeout(60)
class CursorTest {
    private final FakeCluster cluster = new FakeCluster(2);
    private final ExecutorService executor = Executors.newSingleThreadExecutor(task -> new Thread(task, "callbacks"));
    private final Callbacks callbacks = new Callbacks("test", executor, null);
    private final NettyChannels channels = new NettyChannels("cursor-test", Observers.NONE, ChannelSecurity.NONE);
    private final SessionKeeper keeper = new SessionKeeper(
            new SessionOptions(
                    List.of(cluster.addresses().split(",")),
                    "test",
                    "here",
                    Duration.ofSeconds(10),
                    Duration.ofSeconds(10),
                    100,
                    System::nanoTime,
                    Observers.NONE),
            channels,
            new SessionStateNotifier(callbacks));
    private final CommandExecutor commands =
            new CommandExecutor(keeper, callbacks, new StaleReads(() -> channels, keeper));

    @BeforeEach
    void start() throws InterruptedException {
        keeper.start();
    }

    @AfterEach
    void close() {
        keeper.close();
        channels.close();
        cluster.close();
        callbacks.close();
        executor.shutdown();
    }

    private static TypedQuery<Integer> names() {
        return new TypedQuery<>(
                Query.newBuilder().setNames(NamesQuery.newBuilder().setLimit(10)),
                answer -> answer.getNames().getObjectsCount());
    }

    @Test
    void cursor_isAsked_andLetGoOfWhenItIsClosed() throws InterruptedException {
        try (ReadCursor cursor = commands.reads().openCursor()) {
            assertThat(cursor.query(names())).isZero();
            assertThat(cluster.openCursors()).isEqualTo(1);
        }
        cluster.await(() -> cluster.openCursors() == 0);
    }

    @Test
    void connection_thatBreaks_takesItsCursorsAlong() {
        ReadCursor cursor = commands.reads().openCursor();
        cluster.breakStreams();
        assertThatThrownBy(() -> cursor.query(names())).isInstanceOf(CursorLostException.class);
        cursor.close();
        assertThat(commands.query(names())).isZero();
    }

    @Test
    void question_thatIsUnderWayWhenTheConnectionBreaks_isNotAskedAgain() {
        ReadCursor cursor = commands.reads().openCursor();
        cluster.mute();
        CompletableFuture<Integer> asked = CompletableFuture.supplyAsync(() -> cursor.query(names()));
        cluster.breakStreams();
        cluster.unmute();
        assertThatThrownBy(asked::join)
                .isInstanceOf(CompletionException.class)
                .hasCauseInstanceOf(CursorLostException.class);
    }

    @Test
    void read_whoseCursorIsLost_beginsAnew() throws InterruptedException {
        AtomicInteger attempts = new AtomicInteger();
        int names = commands.reads().inOneInstant(cursor -> {
            int first = cursor.query(names());
            if (attempts.incrementAndGet() < 3) {
                cluster.lead(attempts.get() % 2);
                cluster.breakStreams();
            }
            return first + cursor.query(names());
        });
        assertThat(names).isZero();
        assertThat(attempts).hasValue(3);
        cluster.await(() -> cluster.openCursors() == 0);
    }

    @Test
    void read_thatFails_letsGoOfItsCursor() throws InterruptedException {
        assertThatThrownBy(() -> commands.reads().inOneInstant(cursor -> {
                    throw new IllegalStateException("mine");
                }))
                .hasMessage("mine");
        cluster.await(() -> cluster.openCursors() == 0);
    }

    /** Returns a read that reports its thread. Its first attempt with a cursor loses the cursor. */
    private PagedRead<Integer, String> reading(boolean isAll, AtomicInteger attempts) {
        return new PagedRead<>(
                names(),
                first -> isAll,
                first -> "at once by " + Thread.currentThread().getName(),
                cursor -> {
                    if (attempts.incrementAndGet() == 1) {
                        cluster.breakStreams();
                    }
                    return cursor.query(names()) + " by "
                            + Thread.currentThread().getName();
                });
    }

    @Test
    void shortRead_withoutBlocking_isTheFirstAnswer() {
        AtomicInteger attempts = new AtomicInteger();
        assertThat(commands.reads().readAsync(reading(true, attempts)).join()).isEqualTo("at once by callbacks");
        assertThat(attempts).hasValue(0);
        assertThat(cluster.openCursors()).isZero();
    }

    /** The read occupies the only thread of the executor, and must be answered nevertheless. */
    @Test
    void longRead_withoutBlocking_isReadOnTheCallbackExecutor_andBeginsAnewToo() throws InterruptedException {
        AtomicInteger attempts = new AtomicInteger();
        assertThat(commands.reads().readAsync(reading(false, attempts)).join()).isEqualTo("0 by callbacks");
        assertThat(attempts).hasValue(2);
        cluster.await(() -> cluster.openCursors() == 0);
    }

    @Test
    void callsOneAfterTheOther_thatFail_failTheirFuture() {
        CompletableFuture<Integer> failed = commands.callbacks().supplyAsync(() -> {
            throw new IllegalStateException("mine");
        });
        assertThatThrownBy(failed::join)
                .hasCauseInstanceOf(IllegalStateException.class)
                .hasRootCauseMessage("mine");
    }

    @Test
    void callsOneAfterTheOther_thatNoThreadIsThereFor_areNotMadeByTheCaller() {
        executor.shutdown();
        AtomicInteger made = new AtomicInteger();
        assertThatThrownBy(commands.callbacks().runAsync(made::incrementAndGet)::join)
                .hasCauseInstanceOf(RejectedExecutionException.class);
        assertThat(made).hasValue(0);
    }

    @Test
    void callsOneAfterTheOther_ofAClosedClient_failAsAllItsCalls() {
        keeper.close();
        executor.shutdown();
        assertThatThrownBy(commands.callbacks().runAsync(() -> {})::join)
                .hasCauseInstanceOf(ClientClosedException.class);
    }

    @Test
    void session_thatIsLost_isNoReasonToBeginAnew() {
        assertThatThrownBy(() -> commands.reads().inOneInstant(cursor -> {
                    cluster.expireSessions();
                    return cursor.query(names());
                }))
                .isInstanceOf(SessionLostException.class);
    }
}
