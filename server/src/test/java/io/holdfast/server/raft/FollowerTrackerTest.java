// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class FollowerTrackerTest {
    private final AtomicLong nanos = new AtomicLong();
    private final AtomicLong matchIndex = new AtomicLong(5_000);
    private final AtomicLong silentMillis = new AtomicLong();
    private final FollowerTracker followers = new FollowerTracker(nanos::get);

    private final Logger logger = (Logger) LoggerFactory.getLogger(FollowerTracker.class);
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();

    @BeforeEach
    void listen() {
        logger.setLevel(Level.INFO);
        logger.setAdditive(false);
        logger.addAppender(log);
        log.start();
    }

    @AfterEach
    void listenNoMore() {
        logger.detachAppender(log);
        logger.setAdditive(true);
        logger.setLevel(null);
    }

    private boolean needLog(long last) {
        followers.tick(last);
        return followers.needLog();
    }

    private List<String> said() {
        return log.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
    }

    @Test
    void log_isNotNeeded_whileNoneWasSentASnapshot() {
        assertThat(needLog(1_000_000)).isFalse();
    }

    @Test
    void log_isNeeded_untilTheOneThatWasSentASnapshotIsNear() {
        followers.sending("n2", 9_000, matchIndex::get, silentMillis::get);
        assertThat(needLog(10_000)).isTrue();

        matchIndex.set(9_499);
        assertThat(needLog(10_000)).isTrue();

        matchIndex.set(9_500);
        assertThat(needLog(10_000)).isFalse();
        // It fell behind again, but its next entry is in the log.
        assertThat(needLog(20_000)).isFalse();
        assertThat(said()).containsExactly("sending snapshot follower=n2", "follower caught up follower=n2");
    }

    @Test
    void log_isNeeded_byOneThatIsNear_untilItHasTheSnapshot() {
        followers.sending("n2", 9_900, matchIndex::get, silentMillis::get);
        matchIndex.set(9_800);
        assertThat(needLog(10_000)).isTrue();

        matchIndex.set(9_900);
        assertThat(needLog(10_000)).isFalse();
    }

    @Test
    void log_isNotNeeded_byOneThatIsGone() {
        followers.sending("n2", 9_000, matchIndex::get, silentMillis::get);
        silentMillis.set(10_001);

        assertThat(needLog(10_000)).isFalse();
    }

    @Test
    void log_isNeeded_whileOneOfTwoIsFarBehind() {
        followers.sending("n2", 9_000, () -> 10_000, silentMillis::get);
        followers.sending("n3", 9_000, matchIndex::get, silentMillis::get);

        assertThat(needLog(10_000)).isTrue();
    }

    private void silentFor(int seconds) {
        for (int second = 0; second <= seconds; second++) {
            followers.notResponding("n2");
            followers.tick(0);
            nanos.addAndGet(TimeUnit.SECONDS.toNanos(1));
        }
    }

    @Test
    void followerThatDoesNotRespond_isLoggedOnce_andAgainWhenItResponds() {
        silentFor(30);
        assertThat(said()).containsExactly("follower does not respond follower=n2");

        nanos.addAndGet(TimeUnit.SECONDS.toNanos(5));
        followers.tick(0);
        followers.tick(0);
        assertThat(said()).hasSize(2).last().asString().startsWith("follower responds again");

        silentFor(30);
        assertThat(said()).hasSize(3);
    }

    @Test
    void followerThatDoesNotRespondForAMoment_isNotLogged() {
        silentFor(1);
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(6));
        followers.tick(0);
        silentFor(1);

        assertThat(said()).isEmpty();
    }
}
