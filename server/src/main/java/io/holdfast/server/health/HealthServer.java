// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.health;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.holdfast.server.config.Endpoint;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Serves health and metrics over HTTP. {@code /health/live} succeeds if the process responds. {@code /health/ready}
 * succeeds if the node is a member that knows a leader and is not far behind; otherwise it returns 503 with the reason.
 * {@code /metrics} is for Prometheus.
 */
public final class HealthServer implements AutoCloseable {
    private static final String TEXT = "text/plain; charset=utf-8";
    private static final String PROMETHEUS = "text/plain; version=0.0.4; charset=utf-8";

    private static final String OPEN_METRICS = "application/openmetrics-text; version=1.0.0; charset=utf-8";
    private static final int MOST_SECONDS = 10;

    static {
        // A connection with an incomplete request must not use a thread for ever. The JDK reads this property when the
        // first server is created.
        System.getProperties().putIfAbsent("sun.net.httpserver.maxReqTime", Integer.toString(MOST_SECONDS));
    }

    private final HttpServer server;
    private final ExecutorService executor;

    /**
     * Starts the server.
     *
     * @param notReady returns the reason why the node is not ready; empty if it is ready
     * @param metrics returns the metrics in the format of a content type
     */
    public HealthServer(Endpoint address, Supplier<String> notReady, UnaryOperator<String> metrics) throws IOException {
        server = HttpServer.create(new InetSocketAddress(address.host(), address.port()), 0);
        executor = Executors.newCachedThreadPool(task -> {
            Thread thread = new Thread(task, "http-" + address.port());
            thread.setDaemon(true);
            return thread;
        });
        server.setExecutor(executor);
        server.createContext("/health/live", exchange -> answer(exchange, 200, TEXT, "live\n"));
        server.createContext("/health/ready", exchange -> {
            String reason = notReady.get();
            answer(exchange, reason.isEmpty() ? 200 : 503, TEXT, (reason.isEmpty() ? "ready" : reason) + "\n");
        });
        server.createContext("/metrics", exchange -> {
            String accepted = String.valueOf(exchange.getRequestHeaders().getFirst("Accept"));
            String type = accepted.contains("application/openmetrics-text") ? OPEN_METRICS : PROMETHEUS;
            answer(exchange, 200, type, metrics.apply(type));
        });
        server.start();
    }

    private static void answer(HttpExchange exchange, int status, String type, String text) throws IOException {
        try (exchange) {
            byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Content-Type", type);
            exchange.sendResponseHeaders(status, bytes.length);
            exchange.getResponseBody().write(bytes);
        }
    }

    @Override
    public void close() {
        server.stop(0);
        executor.shutdown();
    }
}
