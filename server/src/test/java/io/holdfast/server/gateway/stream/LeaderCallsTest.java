// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.stream;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.v1.CallRequest;
import io.holdfast.protocol.v1.CallResponse;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.protocol.v1.SessionKey;
import io.holdfast.server.access.Login;
import io.holdfast.server.fixture.Configs;
import io.holdfast.server.fixture.Requests;
import io.holdfast.server.gateway.log.Batcher;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that two calls never get the same sequence. One of them would be lost, or get the outcome of the other. */
class LeaderCallsTest {
    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final Login NOBODY = Login.anonymous("");
    private static final int CALLS = 300;

    private final Configs configs = Configs.of("calls", Path.of("unused"), 1);
    private final LeadingGateway leader = new LeadingGateway(configs);
    private final Batcher batcher = leader.gateway.log().batcher();
    private final LeaderCalls calls = new LeaderCalls(configs.node("n1"), leader.gateway.service(), batcher);
    private SessionKey session = SessionKey.getDefaultInstance();
    private long counter;

    @BeforeEach
    void createCounter() {
        leader.gateway.leadership().raiseVersion(1, ClusterVersions.LATEST);
        counter = reply(send(NOBODY, Requests.openValue(0, "counter")))
                .getOpened()
                .getObject();
    }

    @AfterEach
    void close() {
        calls.close();
        leader.close();
    }

    private CallRequest.Builder request() {
        return CallRequest.newBuilder().setSession(session).setWaitMillis((int) PATIENCE.toMillis());
    }

    private CompletableFuture<CallResponse> send(Login login, Command command) {
        CallRequest.Builder request = request();
        request.getFrameBuilder().getRequestsBuilder().addRequests(Requests.request(command));
        return calls.call(login, request.build());
    }

    private CompletableFuture<CallResponse> add(Login login) {
        return send(login, Requests.add(0, counter, 1));
    }

    private static Reply reply(CompletableFuture<CallResponse> call) {
        CallResponse response = call.join();
        assertThat(response.getFrame().hasResults()).as("%s", response).isTrue();
        return response.getFrame().getResults().getResults(0).getOutcome().getDone();
    }

    private static long sum(CompletableFuture<CallResponse> call) {
        return reply(call).getValue().getValue().getInteger();
    }

    /** Waits until the earlier calls have begun. An empty call is refused in its turn. */
    private void awaitBegun() {
        calls.call(NOBODY, request().build()).join();
    }

    @Test
    void newStream_followsTheQueuedCommandsOfItsPredecessor() {
        Awaitility.await("nothing waits").atMost(PATIENCE).until(batcher::isIdle);
        batcher.entryApplied(true, false); // holds the requests until the next entry
        List<CompletableFuture<CallResponse>> queued = new ArrayList<>();
        for (int i = 0; i < CALLS; i++) {
            queued.add(add(NOBODY));
        }
        awaitBegun();
        leader.context.streams.all().forEach(stream -> stream.endSlow("limits.unsent-bytes", "The node is full."));
        // Until these calls have failed, the old stream would refuse the next one.
        assertThat(queued.get(CALLS - 1).join().getFrame().hasNotLeader()).isTrue();

        CompletableFuture<CallResponse> later = add(NOBODY);
        awaitBegun();
        batcher.entryApplied(false, false);

        assertThat(sum(later)).as("it is the last call before the next one").isEqualTo(sum(add(NOBODY)) - 1);
    }

    @Test
    void withoutAuthentication_usersOfOneSession_shareItsStream() {
        CallRequest.Builder hello = request();
        hello.getFrameBuilder().getHelloBuilder().setTtlMillis(60_000);
        session =
                calls.call(NOBODY, hello.build()).join().getFrame().getWelcome().getSession();
        Login known = new Login(7, "ann", "", policy -> true);

        List<CompletableFuture<CallResponse>> all = new ArrayList<>();
        for (int i = 0; i < CALLS; i++) {
            all.add(add(i % 2 == 0 ? NOBODY : known));
        }

        for (int i = 0; i < CALLS; i++) {
            assertThat(sum(all.get(i))).isEqualTo(i + 1);
        }
    }
}
