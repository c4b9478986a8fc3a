// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Query;
import io.holdfast.server.fixture.Requests;
import io.holdfast.server.gateway.admission.ResultSizes;
import io.holdfast.server.gateway.stream.StreamRequest;
import io.holdfast.statemachine.Kinds;
import io.holdfast.statemachine.log.ExpireSessions;
import io.holdfast.statemachine.log.LogItem;
import io.holdfast.statemachine.log.SessionCommand;
import java.util.Collections;
import org.junit.jupiter.api.Test;

/** Tests the limits of a batch, and the estimates of work that it uses. */
class BatchRoomTest {
    private static final int WORK = 10_000;

    private final WorkEstimates estimates = new WorkEstimates();
    private final BatchRoom room = new BatchRoom(estimates, WORK, 1 << 20);

    private static LogItem item(long session, Command command) {
        return LogItem.newBuilder()
                .setCommand(SessionCommand.newBuilder().setSession(session).setCommand(command))
                .build();
    }

    private static GatewayRequest add(long session) {
        return GatewayRequest.Append.of(item(session, Requests.add(1, 1, 1)));
    }

    private static GatewayRequest page() {
        Query.Builder page = Query.newBuilder();
        page.getDictBuilder().getPageBuilder().setLimit(10);
        return new StreamRequest.QueryRequest(page.build(), null, 1, null);
    }

    private static GatewayRequest get(long answerBytes) {

        return new StreamRequest.QueryRequest(Requests.value(1, 1), null, 1, new WindowShare(null, answerBytes, 0));
    }

    /** Adds the request until there is no room, and returns how often. */
    private int fill(GatewayRequest request) {
        int count = 0;
        while (room.add(request)) {
            count++;
        }
        return count;
    }

    @Test
    void slowQueries_areSpreadOverEntries() {
        assertThat(fill(page())).isEqualTo(4);
        assertThat(room.add(add(1))).isTrue();
    }

    @Test
    void largeAnswers_areSpreadOverEntries() {
        assertThat(fill(get(4 << 20))).isEqualTo(4);
        assertThat(room.add(add(1))).isTrue();
    }

    @Test
    void cursorRequest_isTheLastOneOfItsEntry() {
        room.add(add(1));

        assertThat(room.add(new StreamRequest.CursorRequest(7, null, 1, null))).isTrue();
        assertThat(room.add(add(1))).isFalse();
    }

    private void learn(LogItem item, long work) {
        estimates.learn(item, WorkEstimates.key(item), work);
    }

    @Test
    void items_endWithTheOneThatExceedsTheWork() {
        learn(item(1, Requests.add(1, 1, 1)), 3_000);

        assertThat(fill(add(1))).isEqualTo(4);
    }

    @Test
    void estimate_followsTheWorkOfItsSessionAndOperation() {
        LogItem costly = item(1, Requests.add(1, 1, 1));
        learn(costly, 20);
        for (int i = 0; i < 50; i++) {
            learn(costly, 2_000);
        }

        assertThat(estimates.of(costly)).isBetween(1_990, 2_010);
        assertThat(estimates.of(item(2, Requests.add(1, 1, 1)))).isLessThan(50);
        assertThat(estimates.of(item(1, Requests.acquire(1, 1)))).isLessThan(50);
    }

    @Test
    void largeValue_isCostlyFromTheFirstTime() {
        Command put = Requests.put(1, 1, Requests.integer(1), Requests.binary(new byte[640_000]));

        assertThat(estimates.of(item(1, put))).isGreaterThan(10_000);
    }

    @Test
    void room_shrinksByTheWorkOfTimers_butNotToNothing() {
        long all = estimates.room(WORK);
        estimates.learnWorkBeforeItems(3_000);
        assertThat(estimates.room(WORK)).isEqualTo(all - 3_000);

        estimates.learnWorkBeforeItems(2 * WORK);
        assertThat(estimates.room(WORK)).isEqualTo(WORK / 4);
    }

    @Test
    void singleCalls_fitIntoOneTurn_largeExpiriesIntoTwo_andScarceRequestsNeedMore() {
        Query get = Requests.value(1, 1);
        long firstEstimate = new ResultSizes().estimate(Requests.request(get), Kinds.ALL.describe(get));
        LogItem expiry = LogItem.newBuilder()
                .setExpire(ExpireSessions.newBuilder().addAllSessions(Collections.nCopies(500, 1L)))
                .build();

        assertThat(BatchRoom.cost(estimates, add(1))).isLessThanOrEqualTo(FairQueue.QUANTUM);
        assertThat(BatchRoom.cost(estimates, get(firstEstimate))).isLessThanOrEqualTo(FairQueue.QUANTUM);
        assertThat(BatchRoom.cost(estimates, GatewayRequest.Append.of(expiry)))
                .isBetween(FairQueue.QUANTUM + 1, 2 * FairQueue.QUANTUM);
        assertThat(BatchRoom.cost(estimates, page())).isGreaterThan(FairQueue.QUANTUM);
        assertThat(BatchRoom.cost(estimates, new StreamRequest.CursorRequest(7, null, 1, null)))
                .isGreaterThan(FairQueue.QUANTUM);
    }
}
