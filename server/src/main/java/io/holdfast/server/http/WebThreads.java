// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.http;

import com.google.common.util.concurrent.ThreadFactoryBuilder;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Threads for requests that block. Requests above their queue are refused. Safe for any thread. */
public final class WebThreads {
    private static final int QUEUED = 64;

    private final ThreadPoolExecutor threads;

    /** Creates the pool. Its threads end when they are idle. */
    public WebThreads(String name, int count) {
        threads = new ThreadPoolExecutor(
                count,
                count,
                30,
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(QUEUED),
                new ThreadFactoryBuilder().setNameFormat(name).setDaemon(true).build());
        threads.allowCoreThreadTimeOut(true);
    }

    /** Returns the response of a task. */
    public CompletableFuture<WebResponse> run(Supplier<WebResponse> task) {
        try {
            return CompletableFuture.supplyAsync(task, threads);
        } catch (RejectedExecutionException e) {
            return CompletableFuture.completedFuture(
                    WebResponse.text(503, "More than " + QUEUED + " HTTP requests wait. Try again later."));
        }
    }
}
