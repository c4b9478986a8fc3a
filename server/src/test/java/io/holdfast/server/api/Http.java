// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.holdfast.server.config.Endpoint;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.net.SocketFactory;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** One connection to the API. It sends any headers, unlike the JDK's client. Bodies have ' for each ". */
final class Http implements AutoCloseable {
    static final Duration PATIENCE = Duration.ofSeconds(60);
    static final ObjectMapper JSON = new ObjectMapper();

    private final Socket socket;
    private final InputStream in;

    /** Begins a wait for real nodes, during which a request may fail. */
    static ConditionFactory await(String what) {
        return Awaitility.await(what).atMost(PATIENCE).ignoreExceptions().dontCatchUncaughtExceptions();
    }

    record Answer(int status, Map<String, String> headers, JsonNode json) {
        /** Returns a part of a successful answer. */
        String get(String path) {
            assertThat(status).as("%s", json).isEqualTo(200);
            return json.at("/" + path).asText();
        }

        void ok() {
            var _ = get("");
        }

        /** Returns the status, the code, and the field or the bound of an error without an effect. */
        String error() {
            assertThat(json.path("effect").asText()).as("%s", json).isEqualTo("none");
            return (status + " " + json.path("code").asText() + " "
                            + json.path("field").asText() + json.path("bound").asText())
                    .strip();
        }
    }

    /** Caller that opens a connection for each request. */
    record Caller(SocketFactory sockets, Endpoint node, List<String> headers) {
        Caller(Endpoint node) {
            this(SocketFactory.getDefault(), node, List.of());
        }

        Caller with(String header) {
            return new Caller(
                    sockets,
                    node,
                    Stream.concat(headers.stream(), Stream.of(header)).toList());
        }

        Caller key(String key) {
            return with("Idempotency-Key: " + key);
        }

        Caller at(Endpoint other) {
            return new Caller(sockets, other, headers);
        }

        Caller inSession(String ttl) throws IOException {
            return with("Holdfast-Session: "
                    + post("sessions/open", "{'ttl':'" + ttl + "'}").get("session"));
        }

        String request(String line, String body) {
            Map<String, String> all = new LinkedHashMap<>();
            Stream.concat(
                            Stream.of(
                                    "Host: " + node,
                                    "Content-Type: application/json",
                                    "Content-Length: " + body.getBytes(UTF_8).length),
                            headers.stream())
                    .forEach(header -> all.put(header.split(":", 2)[0], header));
            return line + " HTTP/1.1\r\n" + String.join("\r\n", all.values()) + "\r\n\r\n" + body.replace('\'', '"');
        }

        Http send(String text) throws IOException {
            return new Http(sockets.createSocket(node.host(), node.port())).write(text);
        }

        Http begin(String path, String body) throws IOException {
            return send(request("POST /v1/" + path, body));
        }

        Answer post(String path, String body) throws IOException {
            try (Http http = begin(path, body)) {
                return http.answer();
            }
        }

        Answer get(String path) throws IOException {
            try (Http http = send(request("GET " + path, ""))) {
                return http.answer();
            }
        }

        Http watch(String query) throws IOException {
            Http http = send(request("GET /v1/watch?" + query, ""));
            http.answer().ok();
            return http;
        }

        Answer release(Answer grant) throws IOException {
            return post("lock/release", "{'hold':'" + grant.get("hold") + "'}");
        }

        void awaitWaiters(String lock, int count) {
            await(count + " waiters")
                    .until(() -> post("objects/inspect", "{'name':'" + lock + "'}")
                                    .json()
                                    .at("/lock/waiters/total")
                                    .asInt(-1)
                            == count);
        }
    }

    private Http(Socket socket) throws IOException {
        this.socket = socket;
        this.in = new BufferedInputStream(socket.getInputStream(), 1 << 10);
        socket.setSoTimeout((int) PATIENCE.toMillis());
    }

    Http write(String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(UTF_8));
        return this;
    }

    Answer answer() throws IOException {
        int status = Integer.parseInt(line().substring(9, 12));
        Map<String, String> headers = block();
        byte[] body = in.readNBytes(Integer.parseInt(headers.getOrDefault("Content-Length", "0")));
        return new Answer(
                status,
                headers,
                "application/json".equals(headers.get("Content-Type"))
                        ? JSON.readTree(body)
                        : JSON.valueToTree(new String(body, UTF_8)));
    }

    /** Returns the fields of the next event that is not progress; none at the end of the stream. */
    Map<String, String> event() throws IOException {
        Map<String, String> event = block();
        while ("progress".equals(event.get("event"))) {
            event = block();
        }
        return event;
    }

    Map<String, String> block() throws IOException {
        Map<String, String> fields = new HashMap<>();
        for (String line = line(); !line.isEmpty(); line = line()) {
            String[] parts = line.split(": ", 2);
            fields.put(parts[0], parts[1]);
        }
        return fields;
    }

    private String line() throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int next = in.read(); next >= 0 && next != '\n'; next = in.read()) {
            line.write(next);
        }
        return line.toString(UTF_8).strip();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
