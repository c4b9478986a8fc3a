// SPDX-License-Identifier: Apache-2.0
package io.holdfast.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.holdfast.protocol.v1.Right;
import io.holdfast.tls.TlsContext;
import io.holdfast.tls.TlsSettings;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** User of the HTTP API of the first node of a secure cluster. Parameters alternate between names and values. */
final class ApiUser {
    private final URI base;
    private final String token;
    private final HttpClient client;

    ApiUser(HoldfastTestCluster cluster, String name, String prefix, Right... rights) {
        Administrator root = new Administrator(cluster);
        root.add(name, prefix, rights);
        token = root.token(name).getToken();
        base = cluster.console(1);
        TlsContext tls =
                new TlsContext(TlsSettings.SYSTEM.trusting(cluster.folder().resolve("tls/ca.pem")));
        client = HttpClient.newBuilder()
                .proxy(HttpClient.Builder.NO_PROXY)
                .sslContext(tls.jdk())
                .build();
    }

    <B extends Message.Builder> B get(B answer, String route, Object... parameters) throws Exception {
        String response = get(route, parameters);
        assertThat(response).startsWith("200 ");
        JsonFormat.parser().merge(response.substring(4), answer);
        return answer;
    }

    /** Returns the status and the body. */
    String get(String route, Object... parameters) throws Exception {
        return send(route + "?" + form(parameters), HttpRequest.newBuilder());
    }

    String post(String route, Object... parameters) throws Exception {
        return send(
                route,
                HttpRequest.newBuilder()
                        .headers("Holdfast-Confirm", "yes", "Content-Type", "application/x-www-form-urlencoded")
                        .POST(HttpRequest.BodyPublishers.ofString(form(parameters))));
    }

    private String send(String route, HttpRequest.Builder request) throws Exception {
        request.uri(base.resolve("/api/v1/" + route)).header("Authorization", "Bearer " + token);
        HttpResponse<String> response = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
        return response.statusCode() + " " + response.body();
    }

    private static String form(Object... parameters) {
        return IntStream.range(0, parameters.length / 2)
                .mapToObj(i ->
                        parameters[2 * i] + "=" + URLEncoder.encode(String.valueOf(parameters[2 * i + 1]), UTF_8))
                .collect(Collectors.joining("&"));
    }
}
