// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.http;

import io.holdfast.server.access.FairTasks;
import io.holdfast.server.access.UserShares;
import io.holdfast.server.threads.NodeThreads;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Threads for requests that block. Requests above their queue are refused. Safe for any thread. */
public final class WebThreads {
    private static final int QUEUED = 64;

    private final FairTasks threads;
    private final UserShares shares;

    /** Creates the pool. Its threads end when they are idle. */
    public WebThreads(String name, int count) {
        shares = new UserShares(QUEUED + count);
        threads = new FairTasks(NodeThreads.pool(name, count, Duration.ofSeconds(30))); // the shares bound it
    }

    /** Returns the response of a task for a caller without a user. */
    public CompletableFuture<WebResponse> run(Supplier<WebResponse> task) {
        return run(UserShares.NO_USER, task);
    }

    /** Returns the response of a task, which counts against the share of a user. */
    public CompletableFuture<WebResponse> run(long user, Supplier<WebResponse> task) {
        if (!shares.tryTake(user)) {
            return CompletableFuture.completedFuture(
                    WebResponse.text(503, "More than " + QUEUED + " HTTP requests wait. Try again later."));
        }
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return task.get();
                    } finally {
                        shares.release(user);
                    }
                },
                work -> threads.execute(user, work));
    }
}
