// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.http;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.chaos.cluster.Await;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Sends requests in one session, or without any, and repeats each until it has an outcome. A body is given as the
 * members of its JSON object, with single quotes. Safe for any thread.
 */
public final class HttpSession {

    /** Time without an answer after which a request ends. With late copies, it stays below the 2 minutes of a key. */
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(60);

    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    final long id;

    /** Time of the sending of the last keep-alive that the cluster has confirmed. */
    final AtomicLong confirmed;

    /** Time of the first answer that the session has ended. */
    final CompletableFuture<Long> ended = new CompletableFuture<>();

    /** True if a request may hold something that no worker will release. Then the session must expire. */
    volatile boolean isAbandoned;

    private final LossyProxy proxy;
    private final Map<String, String> identity;
    private final Duration ttl;

    private HttpSession(LossyProxy proxy, Map<String, String> identity, long id, Duration ttl, long sent) {
        this.proxy = proxy;
        this.identity = identity;
        this.id = id;
        this.ttl = ttl;
        this.confirmed = new AtomicLong(sent);
    }

    /** Returns the sender of requests without a session. */
    static HttpSession none(LossyProxy proxy) {
        return new HttpSession(proxy, Map.of(), 0, Duration.ZERO, Long.MIN_VALUE);
    }

    static HttpSession open(LossyProxy proxy, String name, Duration ttl) {
        long sent = System.nanoTime();
        JsonNode opened = none(proxy)
                .query("sessions/open", "'ttl':'%ds','client_name':'%s'".formatted(ttl.toSeconds(), name))
                .ok();
        return new HttpSession(
                proxy,
                Map.of("Holdfast-Session", opened.required("session").asText()),
                opened.required("id").asLong(),
                ttl,
                sent);
    }

    /** Returns the time until which the session certainly exists, by {@link System#nanoTime()}. */
    public long leaseEnd() {
        return confirmed.get() + ttl.toNanos();
    }

    void keepAlive() {
        long sent = System.nanoTime();
        attempt("sessions/keep-alive", identity, "")
                .flatMap(answer -> answer.unless("SESSION_ENDED"))
                .ifPresent(renewed -> confirmed.accumulateAndGet(sent, Math::max));
    }

    /** Sends a request that needs no key. */
    public Answer query(String route, String members) {
        return repeat(route, identity, members, () -> {});
    }

    /** Sends a request with a new key. An interrupt cancels it. */
    public Answer command(String route, String members) {
        return command(route, members, false);
    }

    /** Sends a request with a new key, and optionally a cancellation. The answer shows which of them has won. */
    public Answer command(String route, String members, boolean cancels) {
        String key = UUID.randomUUID().toString();
        Runnable cancel = () -> proxy.later(20, () -> attempt("requests/cancel", identity, "'key':'" + key + "'"));
        if (cancels) {
            cancel.run();
        }
        return repeat(route, keyed(key), members, cancel);
    }

    /** Returns when a command waits in the cluster, and never asks for its outcome. */
    public void beginWait(String route, String members) {
        Map<String, String> headers = keyed(UUID.randomUUID().toString());
        Await.until(
                Duration.ofNanos(PATIENCE_NANOS),
                () -> attempt(route, headers, members)
                        .filter(answer -> answer.status() == 202)
                        .isPresent(),
                route + " does not wait");
    }

    private Map<String, String> keyed(String key) {
        Map<String, String> headers = new LinkedHashMap<>(identity);
        headers.put("Idempotency-Key", key);
        headers.put("Prefer", "wait=1");
        return headers;
    }

    /** Never takes a transient refusal as the outcome, because another copy of the request may take effect. */
    private Answer repeat(String route, Map<String, String> headers, String members, Runnable onInterrupt) {
        long deadline = System.nanoTime() + PATIENCE_NANOS;
        for (int losses = 0; System.nanoTime() < deadline; ) {
            if (ended.isDone()) {
                throw new UnknownOutcomeException("the session has ended");
            }
            if (Thread.interrupted()) {
                onInterrupt.run();
            }
            Optional<Answer> answer = attempt(route, headers, members);
            if (answer.isEmpty()) {
                LockSupport.parkNanos(Math.min(losses++, 5) * RETRY_NANOS);
            } else if (answer.get().status() == 202) {
                deadline = System.nanoTime() + PATIENCE_NANOS; // a key lasts as long as its wait
            } else if (answer.get().status() != 410 || id == 0) {
                return answer.get();
            }
        }
        isAbandoned = true;
        throw new UnknownOutcomeException("no node has answered");
    }

    private Optional<Answer> attempt(String route, Map<String, String> headers, String members) {
        Optional<Answer> answer = proxy.post(route, headers, "{" + members.replace('\'', '"') + "}");
        if (id != 0 && answer.isPresent() && answer.get().status() == 410) {
            ended.complete(System.nanoTime());
        }
        return answer.filter(each -> !each.isTransient());
    }
}
