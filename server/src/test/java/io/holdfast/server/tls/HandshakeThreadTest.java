// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.netty.shaded.io.netty.channel.embedded.EmbeddedChannel;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;

class HandshakeThreadTest {
    private final HandshakeThread thread = new HandshakeThread("handshakes");
    private final List<String> ran = new CopyOnWriteArrayList<>();

    @Test
    void begunHandshake_comesFirst_thenTheNewest_andNoneOfAClosedConnection() {
        CompletableFuture<Void> mayEnd = new CompletableFuture<>();
        Executor begun = thread.of(new EmbeddedChannel());
        begun.execute(mayEnd::join); // the first task starts the thread, and is not queued
        add("oldest", thread.of(new EmbeddedChannel()));
        add("second step", begun);
        EmbeddedChannel givenUp = new EmbeddedChannel();
        Executor closed = thread.of(givenUp);
        add("given up", closed);
        add("newest", thread.of(new EmbeddedChannel()));
        assertThat(givenUp.close().isSuccess()).isTrue();
        add("after the end", closed);

        mayEnd.complete(null);

        await().until(() -> ran.contains("oldest"));
        assertThat(ran).containsExactly("second step", "newest", "oldest");
    }

    private void add(String name, Executor connection) {
        connection.execute(() -> ran.add(name));
    }
}
