// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.protocol.exceptions.TimeoutIOException;
import org.junit.jupiter.api.Test;

class SnapshotWriterTest {
    private final List<CompletableFuture<String>> requests = new ArrayList<>();
    private boolean isOverdue;
    private final CompletableFuture<String> reply = SnapshotWriter.repeatEarlyTimeouts(this::request, () -> isOverdue);

    private CompletableFuture<String> request() {
        requests.add(new CompletableFuture<>());
        return last().thenApply(text -> text); // wraps a failure, as the stages of Ratis do
    }

    private CompletableFuture<String> last() {
        return requests.get(requests.size() - 1);
    }

    @Test
    void request_outlastsTheTimersOfSeveralEarlierOnes() {
        for (int i = 0; i < 20; i++) {
            last().completeExceptionally(new TimeoutIOException("an earlier timer"));
        }
        last().complete("taken");

        assertThat(reply).isCompletedWithValue("taken");
    }

    @Test
    void request_thatIsOverdue_failsWithTheTimeout() {
        TimeoutIOException timeout = new TimeoutIOException("its own timer");
        isOverdue = true;

        last().completeExceptionally(timeout);

        assertThatThrownBy(() -> reply.getNow("")).hasCause(timeout);
    }

    @Test
    void otherFailure_isNotRepeated() {
        IOException closed = new IOException("closed");

        last().completeExceptionally(closed);

        assertThatThrownBy(() -> reply.getNow("")).hasCause(closed);
    }
}
