// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.internal.transport.ConnectProgress;
import java.util.List;
import org.junit.jupiter.api.Test;

class ConnectAttemptsTest {
    private final ConnectAttempts attempts = new ConnectAttempts(List.of("a:1", "b:1", "c:1"), () -> 0);

    private void answer(String address, String leader) {
        attempts.begin(address, new ConnectProgress());
        attempts.end(address, "answered", "cluster", leader);
    }

    @Test
    void text_namesALeader_onlyWhileTheLastAnswerOfANodeDoes() {
        answer("a:1", "c:1");
        answer("b:1", "");
        attempts.begin("a:1", new ConnectProgress());
        assertThat(attempts.text()).contains("c:1 (the leader, as another node says)");

        attempts.end("a:1", "connection refused");
        assertThat(attempts.text()).doesNotContain("the leader");
    }

    @Test
    void attemptThatHasNotBegun_blamesTheClient_andNoNameServer() {
        ConnectProgress progress = new ConnectProgress();
        attempts.begin("a:1", progress);
        attempts.endUnanswered("a:1", progress);

        assertThat(attempts.text()).contains("its own process is overloaded").doesNotContain("name server");
    }

    @Test
    void text_namesTheSuccessor_thatALeaderReportsOverItsConnection() {
        attempts.end("a:1", "answered", "cluster", "b:1");

        assertThat(attempts.text()).contains("b:1 (the leader, as another node says)");
    }
}
