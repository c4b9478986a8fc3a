// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.health;

import io.holdfast.server.access.Credentials;
import io.holdfast.server.access.Login;
import io.holdfast.server.http.HttpPort;
import io.holdfast.server.http.WebRequest;
import io.holdfast.server.http.WebResponse;
import io.holdfast.server.http.WebThreads;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Serves health and metrics over HTTP. {@code /health/live} succeeds if the process responds. {@code /health/ready}
 * succeeds if the node is a member that knows a leader and is not far behind; otherwise it returns 503 with the reason.
 * {@code /metrics} is for Prometheus, and needs the credentials of any user.
 */
public final class HealthPages implements HttpPort.Handler {
    private static final String PROMETHEUS = "text/plain; version=0.0.4; charset=utf-8";
    private static final String OPEN_METRICS = "application/openmetrics-text; version=1.0.0; charset=utf-8";

    private final Supplier<String> notReady;
    private final BiFunction<String, Login, String> metrics;
    private final Function<Credentials, CompletableFuture<Login>> authenticate;
    private final HttpPort.Handler others;
    private final WebThreads readiness = new WebThreads("http-ready", 1);
    private final WebThreads scrapes = new WebThreads("http-metrics", 1);

    /**
     * Creates the pages.
     *
     * @param notReady returns the reason why the node is not ready; empty if it is ready
     * @param metrics returns the metrics that a caller may see, in the format of a content type
     * @param others answers all other paths
     */
    public HealthPages(
            Supplier<String> notReady,
            BiFunction<String, Login, String> metrics,
            Function<Credentials, CompletableFuture<Login>> authenticate,
            HttpPort.Handler others) {
        this.notReady = notReady;
        this.metrics = metrics;
        this.authenticate = authenticate;
        this.others = others;
    }

    @Override
    public CompletableFuture<WebResponse> handle(WebRequest request) {
        return switch (request.path()) {
            case "/health/live" -> CompletableFuture.completedFuture(WebResponse.text(200, "live"));
            case "/health/ready" -> readiness.run(this::ready);
            case "/metrics" ->
                authenticate
                        .apply(request.credentials())
                        .thenCompose(login -> scrapes.run(login.user(), () -> metrics(request, login)))
                        .exceptionally(failure -> WebResponse.refused(failure, WebResponse::text));
            default -> others.handle(request);
        };
    }

    private WebResponse ready() {
        String reason = notReady.get();
        return reason.isEmpty() ? WebResponse.text(200, "ready") : WebResponse.text(503, reason);
    }

    private WebResponse metrics(WebRequest request, Login login) {
        String type = request.header("Accept").contains("application/openmetrics-text") ? OPEN_METRICS : PROMETHEUS;
        return new WebResponse(200, type, metrics.apply(type, login));
    }
}
