// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.object;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.HoldfastClientBuilder;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Command that can start before the cluster, and outlast its outages. */
abstract class LongLivedSubcommand extends ObjectSubcommand {
    @Option(
            names = "--lazy",
            description = "Also waits if the cluster does not run yet, or does not accept the credentials yet.")
    private boolean isLazy;

    private volatile @Nullable HoldfastClient started;

    /** Returns the time for which the command may wait. */
    abstract Duration timeout();

    @Override
    final HoldfastClient start(HoldfastClientBuilder builder, Duration patience) {
        boolean endsEarlier =
                timeout().compareTo(Duration.ZERO) > 0 && timeout().compareTo(patience) < 0;
        HoldfastClient client = isLazy
                ? builder.connectTimeout(endsEarlier ? timeout() : patience).connectLazily()
                : super.start(builder, patience);
        started = client;
        return client;
    }

    /** Begins the timeout. */
    final Resumption resumption(HoldfastClient client) {
        return new Resumption(client, timeout(), this::warn);
    }

    /** Lets a shutdown of the JVM interrupt this thread, and wait until the caller completes the result. */
    final CompletableFuture<Boolean> interruptAtShutdown() {
        Thread caller = Thread.currentThread();
        CompletableFuture<Boolean> ended = new CompletableFuture<>();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            if (!ended.isDone()) {
                caller.interrupt();
                HoldfastClient client = started;
                if (client != null && client.sessionId() == 0) {
                    client.close(); // it holds nothing, and no interrupt ends the wait for a session
                }
                ended.join();
            }
        }));
        return ended;
    }
}
