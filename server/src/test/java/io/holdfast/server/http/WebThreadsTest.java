// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class WebThreadsTest {
    private static final WebResponse OK = WebResponse.text(200, "done");

    @Test
    void userThatFillsTheQueue_leavesRoomForAnother() {
        WebThreads threads = new WebThreads("http-test", 1);
        CompletableFuture<WebResponse> gate = new CompletableFuture<>();
        List<CompletableFuture<WebResponse>> flood =
                Stream.generate(() -> threads.run(1, gate::join)).limit(100).toList();
        CompletableFuture<WebResponse> other = threads.run(2, () -> OK);
        gate.complete(OK);

        assertThat(other.join().status()).isEqualTo(200);
        assertThat(flood).filteredOn(each -> each.join().status() == 200).hasSize(65);
        assertThat(threads.run(1, () -> OK).join().status()).isEqualTo(200);
    }
}
