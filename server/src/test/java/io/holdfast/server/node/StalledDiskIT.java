// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.node;

import static io.holdfast.server.fixture.Eventually.eventually;
import static io.holdfast.server.fixture.Eventually.eventuallyGet;
import static io.holdfast.server.fixture.Requests.openValue;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import com.google.common.util.concurrent.Uninterruptibles;
import io.holdfast.protocol.v1.SessionKey;
import io.holdfast.server.fixture.Configs;
import io.holdfast.server.fixture.LocalCluster;
import io.holdfast.server.fixture.RawStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;

/** Stops threads of Ratis where they would wait for a disk. Its calls of the logger mark these places. */
@Timeout(180)
class StalledDiskIT {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final LoggerContext logging = (LoggerContext) LoggerFactory.getILoggerFactory();
    private final CompletableFuture<Void> diskReturns = new CompletableFuture<>();
    private final Set<String> hung = ConcurrentHashMap.newKeySet();
    private final AtomicInteger slowVotes = new AtomicInteger();
    private volatile String hungNode = "";
    private volatile Duration voteTime = Duration.ZERO;
    private volatile boolean hasAppended;
    private LocalCluster cluster;

    private final TurboFilter disk = new TurboFilter() {
        @Override
        public FilterReply decide(Marker marker, Logger logger, Level level, String text, Object[] with, Throwable e) {
            String thread = Thread.currentThread().getName();
            boolean isBatcher = thread.equals("batcher-" + hungNode);
            if (isBatcher && "{} adds IO task {}".equals(text)) {
                hasAppended = true;
            } else if (hasAppended && "{}: flush {}".equals(text) && thread.startsWith(hungNode + "~")) {
                hang("log");
            } else if (hasAppended && isBatcher && isIn("addPendingRequest")) {
                hang("lock"); // after an append, with the lock of the server
            } else if (text != null
                    && text.contains("receive requestVote")
                    && with[1].toString().equals("ELECTION")) {
                slowVotes.incrementAndGet();
                Uninterruptibles.sleepUninterruptibly(voteTime);
            }
            return FilterReply.NEUTRAL;
        }
    };

    private static boolean isIn(String method) {
        return StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(frame -> frame.getMethodName().equals(method)));
    }

    private void hang(String what) {
        hung.add(what);
        diskReturns.join();
    }

    @BeforeEach
    void attach() {
        logging.addTurboFilter(disk);
    }

    @AfterEach
    void stop() {
        diskReturns.complete(null);
        logging.getTurboFilterList().remove(disk);
        cluster.close();
        assertThat(cluster.fatalErrors()).isEmpty();
    }

    @Test
    void leader_whoseLogHangsWithTheLockOfRatis_isReplaced_andReturns(@TempDir Path folder) {
        cluster = new LocalCluster(Configs.of("hung", folder, 3).leases(PATIENCE, PATIENCE));
        String first = cluster.startAll().awaitReady().leader();
        SessionKey session;
        try (RawStream stream = RawStream.to(cluster.client(first))) {
            session = stream.open().getSession();
            hungNode = first;
            stream.send(openValue(1, "value"));

            assertThat(stream.next().hasNotLeader()).isTrue();
        }
        String second = eventuallyGet("another node leads", PATIENCE, () -> {
            String leader = cluster.leader();
            return leader.equals(first) ? null : leader;
        });
        try (RawStream stream = RawStream.to(cluster.client(second))) {
            long sequence = stream.resume(session).getLastSequence() + 1;
            assertThat(stream.call(openValue(sequence, "other")).hasDone()).isTrue();
        }
        assertThat(hung).containsExactlyInAnyOrder("log", "lock");
        eventually(
                "the stall is reported", PATIENCE, () -> cluster.status(first).getStalled());
        assertThat(cluster.node(first).notReady()).startsWith("stalled: no progress of the part 'log'");

        diskReturns.complete(null);

        cluster.awaitReady().requireEqualHashes();
    }

    @Test
    @Tag("nightly")
    void cluster_whoseVotesTakeLongerThanTheElectionTimeout_elects(@TempDir Path folder) {
        voteTime = Duration.ofMillis(600);
        cluster = new LocalCluster(Configs.of("slow", folder, 3).electionMin(Duration.ofMillis(200)));

        String leader = cluster.startAll().leader();

        assertThat(slowVotes).hasPositiveValue();
        assertThat(cluster.status(leader).getTerm())
                .as("the first elections time out")
                .isGreaterThan(1);
    }
}
