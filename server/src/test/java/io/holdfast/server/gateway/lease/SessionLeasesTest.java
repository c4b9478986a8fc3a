// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.lease;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.google.protobuf.ByteString;
import io.holdfast.protocol.SessionId;
import io.holdfast.statemachine.log.SessionMode;
import io.holdfast.statemachine.rows.SessionRow;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Tests the leases. Times are in milliseconds after a start that is close to the overflow of nanoTime. */
class SessionLeasesTest {
    private static final long BEGINNING = Long.MAX_VALUE - TimeUnit.SECONDS.toNanos(5);
    private static final long TTL = 10_000;
    private static final long GRACE = 2_000;
    private static final long DRIFT = 100;
    private static final SessionId A = new SessionId(7);
    private static final SessionId B = new SessionId(9);
    private static final SessionRow ROW = SessionRow.newBuilder()
            .setTtl(nanos(TTL))
            .setSecret(ByteString.copyFromUtf8("secret"))
            .build();

    private final SessionLeases leases = new SessionLeases(nanos(GRACE));

    private static long nanos(long millis) {
        return TimeUnit.MILLISECONDS.toNanos(millis);
    }

    private static long at(long millis) {
        return BEGINNING + nanos(millis);
    }

    private void attach(SessionId session, long millis) {
        leases.attach(session, ROW, at(millis));
        leases.confirm(session);
    }

    private List<SessionId> expiredAt(long millis) {
        return leases.markExpired(at(millis));
    }

    @Test
    void silence_isForgiven_forTheTimeToLiveAndTheDrift() {
        attach(A, 0);

        assertThat(expiredAt(TTL + DRIFT)).isEmpty();
        assertThat(expiredAt(TTL + DRIFT + 1)).containsExactly(A);
    }

    @Test
    void unconnected_countsEachSessionOnce_unlessItMakesSingleCalls() {
        leases.restore(A, ROW, at(0));
        leases.restore(A, ROW, at(0));
        attach(A, 1);
        attach(B, 1);
        SessionId http = new SessionId(11);
        leases.restore(http, ROW.toBuilder().setMode(SessionMode.CALLS).build(), at(1));
        assertThat(leases.unconnected(0)).isEqualTo(2);

        leases.detach(B, at(2));
        List.of(A, A, http).forEach(leases::remove);
        assertThat(leases.unconnected(0)).isEqualTo(1);
    }

    @Test
    void sessionWhoseEndTakesLong_isLoggedOnce() {
        Logger logger = (Logger) LoggerFactory.getLogger(SessionLeases.class);
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        logger.setLevel(Level.INFO);
        logger.addAppender(log);
        try {
            attach(A, 0);
            attach(B, TTL);

            assertThat(expiredAt(2 * TTL)).containsExactly(A);
            assertThat(expiredAt(3 * TTL)).containsExactly(A, B);
            assertThat(expiredAt(4 * TTL)).containsExactly(A, B);
        } finally {
            logger.detachAppender(log);
            logger.setLevel(null);
        }
        assertThat(log.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .containsExactly("sessions expired count=1 first=" + A, "sessions expired count=1 first=" + B);
    }

    @Test
    void rest_postponesTheTimeToLive_andTheGracePeriod() {
        attach(A, 0);
        attach(B, 0);
        long rest = leases.beginRest(A, at(0)) / nanos(1);
        leases.beginRest(B, at(0));
        leases.detach(B, at(1));

        assertThat(leases.beginRest(B, at(2))).isZero();
        assertThat(expiredAt(rest + GRACE)).isEmpty();
        assertThat(expiredAt(rest + GRACE + 1)).containsExactly(B);
        leases.remove(B);
        assertThat(expiredAt(rest + TTL + DRIFT)).isEmpty();
        assertThat(expiredAt(rest + TTL + DRIFT + 1)).containsExactly(A);
    }

    @Test
    void rests_endTogether_andThenKeepTheirLength() {
        for (long arrival = 0; arrival < nanos(1_000); arrival += nanos(7)) {
            SessionId session = new SessionId(1 + arrival);
            leases.attach(session, ROW, arrival);

            long rest = leases.beginRest(session, arrival + nanos(120));

            assertThat(rest).isBetween(nanos(3_000), nanos(TTL) / 3);
            long next = arrival + rest;
            assertThat(next % nanos(250)).isLessThan(nanos(25));
            leases.renew(session, next);
            assertThat(leases.beginRest(session, next + nanos(40))).isEqualTo(nanos(3_250));
        }
    }

    @Test
    void restsOfALargeFleet_staySpread() {
        for (int i = 0; i <= SessionLeases.MOST_ALIGNED; i++) {
            attach(new SessionId(1 + i), 0);
        }

        assertThat(leases.beginRest(A, at(0))).isEqualTo(nanos(TTL) / 3);
    }

    @Test
    void shorterRest_keepsTheEndOfTheEarlierOne() {
        leases.attach(A, ROW, nanos(24));
        long end = nanos(24) + leases.beginRest(A, nanos(24));
        leases.renew(A, nanos(25));

        assertThat(nanos(25) + leases.beginRest(A, nanos(25))).isLessThan(end);
        leases.detach(A, nanos(26));

        assertThat(leases.markExpired(end + nanos(GRACE))).isEmpty();
        assertThat(leases.markExpired(end + nanos(GRACE) + 1)).containsExactly(A);
    }

    @Test
    void restThatARequestEnds_countsUntilThatRequest() {
        attach(A, 0);
        leases.beginRest(A, at(0));
        assertThat(expiredAt(1)).isEmpty();

        leases.endRest(A, at(500));

        assertThat(expiredAt(500 + TTL + DRIFT)).isEmpty();
        assertThat(expiredAt(500 + TTL + DRIFT + 1)).containsExactly(A);
    }

    @Test
    void rest_andGracePeriod_fitIntoTheTimeToLiveOfTheNextLeader() {
        SessionLeases patient = new SessionLeases(nanos(TTL - 1_500));
        patient.attach(A, ROW, at(0));

        assertThat(patient.beginRest(A, at(0))).isBetween(nanos(1_250), nanos(1_500));
    }

    @Test
    void keepAlive_countsFromItsArrival() {
        attach(A, 0);

        assertThat(leases.renew(A, at(9_000))).isTrue();

        assertThat(expiredAt(9_000 + TTL + DRIFT)).isEmpty();
        assertThat(expiredAt(9_000 + TTL + DRIFT + 1)).containsExactly(A);
    }

    @Test
    void keepAlive_afterTheEndWasProposed_isNotAnswered() {
        attach(A, 0);
        assertThat(leases.mayAnswer(A)).isTrue();

        assertThat(expiredAt(20_000)).containsExactly(A);

        assertThat(leases.renew(A, at(20_001))).isFalse();
        assertThat(leases.mayAnswer(A)).isFalse();
    }

    @Test
    void keepAlive_thatIsLateAndYetBeforeTheProposal_counts() {
        attach(A, 0);

        assertThat(leases.renew(A, at(TTL + 5_000))).isTrue();

        assertThat(expiredAt(TTL + 5_001)).isEmpty();
    }

    @Test
    void end_isProposedOnce_andAgainAfterASecond() {
        attach(A, 0);
        assertThat(expiredAt(20_000)).containsExactly(A);

        assertThat(expiredAt(20_010)).isEmpty();
        assertThat(expiredAt(21_000)).isEmpty();
        assertThat(expiredAt(21_001)).containsExactly(A);
        assertThat(expiredAt(21_002)).isEmpty();
    }

    @Test
    void connectionThatIsGone_isForgiven_forTheGrace() {
        attach(A, 0);
        leases.detach(A, at(1_000));

        assertThat(expiredAt(1_000 + GRACE)).isEmpty();
        assertThat(expiredAt(1_000 + GRACE + 1)).containsExactly(A);
    }

    @Test
    void connectionThatWasGivenUpBeforeAnythingCameThroughIt_isNoSignOfDeath() {
        leases.attach(A, ROW, at(0));
        leases.detach(A, at(1_000));
        assertThat(expiredAt(1_000 + GRACE + 1)).isEmpty();
        assertThat(expiredAt(TTL + DRIFT)).isEmpty();
        assertThat(expiredAt(TTL + DRIFT + 1)).containsExactly(A);
    }

    @Test
    void connectionThroughWhichAKeepAliveCame_countsAsOneWhenItIsGone() {
        leases.attach(A, ROW, at(0));
        leases.renew(A, at(500));
        leases.detach(A, at(1_000));
        assertThat(expiredAt(1_000 + GRACE + 1)).containsExactly(A);
    }

    @Test
    void connectionThatIsGone_leavesNothingToConfirm_untilTheSessionComesBack() {
        attach(A, 0);
        leases.detach(A, at(1_000));
        assertThat(leases.mayAnswer(A)).isFalse();

        attach(A, 1_500);
        assertThat(leases.mayAnswer(A)).isTrue();
    }

    @Test
    void session_thatComesBackWithinTheGrace_livesOn() {
        attach(A, 0);
        leases.detach(A, at(1_000));
        attach(A, 2_900);

        assertThat(expiredAt(2_900 + TTL + DRIFT)).isEmpty();
        assertThat(expiredAt(2_900 + TTL + DRIFT + 1)).containsExactly(A);
    }

    @Test
    void session_thatComesBackAfterItsEndWasProposed_staysDoomed() {
        attach(A, 0);
        leases.detach(A, at(1_000));
        assertThat(expiredAt(4_000)).containsExactly(A);

        attach(A, 4_001);

        assertThat(leases.mayAnswer(A)).isFalse();
        assertThat(leases.renew(A, at(4_002))).isFalse();
        assertThat(expiredAt(5_001)).containsExactly(A);
    }

    @Test
    void inheritedSession_hasAFullTimeToLive_toComeBackIn() {
        leases.restore(A, ROW, at(0));

        assertThat(expiredAt(GRACE + 1)).isEmpty();
        assertThat(expiredAt(TTL + DRIFT)).isEmpty();
        assertThat(expiredAt(TTL + DRIFT + 1)).containsExactly(A);
    }

    @Test
    void renewAll_givesEverySession_aFullTimeToLive() {
        attach(A, 0);
        attach(B, 0);
        leases.detach(B, at(1));

        leases.renewAll(at(30_000));

        assertThat(expiredAt(30_000 + GRACE)).isEmpty();
        assertThat(expiredAt(30_000 + GRACE + 1)).containsExactly(B);
        assertThat(expiredAt(30_000 + TTL + DRIFT)).doesNotContain(A);
        assertThat(expiredAt(30_000 + TTL + DRIFT + 1)).contains(A);
    }

    @Test
    void renewAll_doesNotBringBack_whatIsDoomed() {
        attach(A, 0);
        assertThat(expiredAt(20_000)).containsExactly(A);

        leases.renewAll(at(20_500));

        assertThat(leases.renew(A, at(20_501))).isFalse();
        assertThat(expiredAt(21_001)).containsExactly(A);
    }

    @Test
    void removedSession_isUnknown_andCountsAsDoomed() {
        attach(A, 0);
        leases.remove(A);

        assertThat(leases.renew(A, at(1))).isFalse();
        assertThat(leases.mayAnswer(A)).isFalse();
        assertThat(leases.hasSecret(A, ROW.getSecret())).isFalse();
        assertThat(expiredAt(30_000)).isEmpty();
    }

    @Test
    void detach_ofAnUnknownSession_isNothing() {
        leases.detach(A, at(0));

        assertThat(expiredAt(30_000)).isEmpty();
    }

    @Test
    void sessionsThatEndTogether_areInTheOrderOfTheirIds() {
        attach(B, 0);
        attach(A, 0);

        assertThat(expiredAt(30_000)).containsExactly(A, B);
    }

    @Test
    void grace_doesNotRun_whileAConnectionWaitsToTakeTheSessionUp() {
        ByteString secret = ByteString.copyFromUtf8("secret");
        attach(A, 0);

        leases.detach(A, at(1_000));

        assertThat(leases.claim(A, secret, at(2_000))).isTrue();
        assertThat(expiredAt(1_000 + GRACE + 1))
                .as("it is back, though the log stands still")
                .isEmpty();

        leases.releaseClaim(A, at(4_000));
        assertThat(expiredAt(4_000 + GRACE)).isEmpty();
        assertThat(expiredAt(4_000 + GRACE + 1)).as("it is gone again").containsExactly(A);
    }

    @Test
    void claim_withAWrongSecret_orOfAnExpiredSession_fails() {
        attach(A, 0);

        leases.detach(A, at(0));

        assertThat(leases.claim(A, ByteString.copyFromUtf8("guess"), at(1_000))).isFalse();
        assertThat(expiredAt(GRACE + 1)).containsExactly(A);
        assertThat(leases.claim(A, ByteString.copyFromUtf8("secret"), at(GRACE + 2)))
                .isFalse();
    }

    @Test
    void leaseThatBeginsOrShrinksAfterACheck_endsInTime() {
        assertThat(expiredAt(0)).isEmpty();
        leases.restore(B, ROW, at(0));
        assertThat(expiredAt(TTL + DRIFT + 1)).containsExactly(B);
        leases.remove(B);

        attach(A, 2 * TTL);
        assertThat(expiredAt(2 * TTL)).isEmpty();
        leases.detach(A, at(2 * TTL));
        assertThat(expiredAt(2 * TTL + GRACE + 1)).containsExactly(A);
        leases.remove(A);

        assertThat(expiredAt(3 * TTL)).isEmpty();
        attach(B, 3 * TTL);
        assertThat(expiredAt(4 * TTL + DRIFT + 1)).containsExactly(B);
    }

    @Test
    void sessionsOfSingleCalls_haveNoGracePeriod_andASharedOneNoEnd() {
        SessionLeases ofCalls = new SessionLeases(1);
        for (SessionMode mode : List.of(SessionMode.CALLS, SessionMode.SHARED_CALLS)) {
            SessionId id = new SessionId(mode.getNumber());
            ofCalls.attach(
                    id,
                    SessionRow.newBuilder()
                            .setTtl(10_000_000_000L)
                            .setMode(mode)
                            .build(),
                    0);
            ofCalls.renew(id, 0);
            ofCalls.detach(id, 0);
        }
        assertThat(ofCalls.markExpired(10_000_000_000L)).isEmpty();
        assertThat(ofCalls.markExpired(99_000_000_000L)).containsExactly(new SessionId(SessionMode.CALLS_VALUE));
    }
}
