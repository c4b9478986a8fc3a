// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.holdfast.chaos.cluster.Await;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BiPredicate;

/**
 * Balancer that sends each request to a random node, drops answers, and repeats requests at once or seconds later. It
 * runs in the process of its callers, so that the faults of one client also strike its connections. Thread-safe.
 */
public final class LossyProxy {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int TIMEOUT_MILLIS = 4_000;

    /** Each kind of disturbance strikes one of this many requests. */
    private static final int ONE_IN = 12;

    private final List<String> nodes;
    private final Random random;

    /** Each task ends with its delay and its timeout, which bounds the threads. */
    private final ExecutorService background = Executors.newCachedThreadPool();

    /** @param urls the URLs of the nodes, with commas between them */
    public LossyProxy(String urls, long seed) {
        this.nodes = List.of(urls.split(","));
        this.random = new Random(seed);
    }

    /** Forwards a POST, and returns its answer unless that is lost. */
    Optional<Answer> post(String route, Map<String, String> headers, String body) {
        Runnable copy = () -> send(route, headers, body, TIMEOUT_MILLIS);
        switch (random.nextInt(ONE_IN)) {
            case 0 -> later(0, copy);
            case 1 -> later(3_000, copy);
            case 2 -> {
                copy.run();
                return Optional.empty();
            }
            case 3 -> { // the connection closes while the node works
                return send(route, headers, body, 1 + random.nextInt(5));
            }
            default -> {}
        }
        return send(route, headers, body, TIMEOUT_MILLIS);
    }

    /** Runs a task on another thread, after a random delay. */
    void later(int mostMillis, Runnable task) {
        int delay = random.nextInt(mostMillis + 1);
        background.execute(() -> {
            Await.pause(delay);
            task.run();
        });
    }

    private Optional<Answer> send(String route, Map<String, String> headers, String body, int timeoutMillis) {
        try {
            HttpURLConnection connection = connect(route, headers, timeoutMillis);
            connection.setRequestProperty("Content-Type", "application/json");
            connection.setDoOutput(true);
            try (OutputStream out = connection.getOutputStream()) {
                out.write(body.getBytes(StandardCharsets.UTF_8));
            }
            return Optional.of(answer(connection));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static Answer answer(HttpURLConnection connection) throws IOException {
        int status = connection.getResponseCode();
        try (InputStream in = status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
            byte[] body = in == null ? new byte[0] : in.readAllBytes();
            if (body.length != connection.getContentLength()) {
                throw new EOFException("a fault has cut the response");
            }
            return new Answer(status, JSON.readTree(body));
        }
    }

    /**
     * Reads server-sent events until the connection ends, which the proxy also causes at random lines.
     *
     * @param lastId the id after which the watch resumes; empty for a new watch
     * @param wantsMore receives the id and the data of each complete event
     * @return false if the cluster no longer has the events after that id
     */
    public boolean watch(String name, String lastId, BiPredicate<String, JsonNode> wantsMore) {
        try {
            HttpURLConnection connection = connect(
                    "watch?name=" + name,
                    lastId.isEmpty() ? Map.of() : Map.of("Last-Event-ID", lastId),
                    TIMEOUT_MILLIS);
            try {
                if (connection.getResponseCode() != 200) {
                    Answer refusal = answer(connection);
                    return refusal.isTransient() || refusal.unless("COMPACTED").isPresent();
                }
                readEvents(connection.getInputStream(), wantsMore);
            } finally {
                connection.disconnect();
            }
        } catch (IOException e) {
            // The caller resumes.
        }
        return true;
    }

    private void readEvents(InputStream in, BiPredicate<String, JsonNode> wantsMore) throws IOException {
        BufferedReader lines = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8));
        String id = "";
        String data = "";
        for (String line = lines.readLine(); line != null && random.nextInt(4 * ONE_IN) > 0; line = lines.readLine()) {
            if (line.startsWith("id: ")) {
                id = line.substring("id: ".length());
            } else if (line.startsWith("data: ")) {
                data = line.substring("data: ".length());
            } else if (line.isEmpty() && !id.isEmpty()) {
                if (!wantsMore.test(id, JSON.readTree(data.getBytes(StandardCharsets.UTF_8)))) {
                    return;
                }
                id = "";
            }
        }
    }

    private HttpURLConnection connect(String route, Map<String, String> headers, int timeoutMillis) throws IOException {
        URI target = URI.create(nodes.get(random.nextInt(nodes.size())) + "/v1/" + route);
        HttpURLConnection connection = (HttpURLConnection) target.toURL().openConnection(Proxy.NO_PROXY);
        connection.setConnectTimeout(TIMEOUT_MILLIS);
        connection.setReadTimeout(timeoutMillis);
        headers.forEach(connection::setRequestProperty);
        return connection;
    }
}
