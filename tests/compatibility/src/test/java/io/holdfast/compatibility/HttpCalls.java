// SPDX-License-Identifier: Apache-2.0
package io.holdfast.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/** Calls the HTTP port of a node, and collects the statuses, the content types and the JSON fields. */
final class HttpCalls {
    private final Facts facts = new Facts();
    private final Set<String> succeeded = new TreeSet<>();
    private final HttpClient client = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY)
            .build();
    private final UnaryOperator<String> variables;

    /** Creates calls whose URLs pass through {@code variables}, which must know {@code {http}}. */
    HttpCalls(UnaryOperator<String> variables) {
        this.variables = variables;
    }

    String call(String line) throws IOException, InterruptedException {
        return call(line, 200);
    }

    /** Sends {@code METHOD PATH}, and returns the body. Recordings contain the line, so a line never changes. */
    String call(String line, int status) throws IOException, InterruptedException {
        int space = line.indexOf(' ');
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create(variables.apply("http://{http}" + line.substring(space + 1))))
                .method(line.substring(0, space), HttpRequest.BodyPublishers.noBody())
                .header("Holdfast-Confirm", "yes")
                .timeout(Duration.ofMinutes(1))
                .build();
        HttpResponse<String> response = client.send(request, HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode())
                .as("status of '%s', which answers: %s", line, response.body())
                .isEqualTo(status);
        if (status == 200) {
            succeeded.add(request.uri().getPath());
        }
        String type = response.headers().firstValue("Content-Type").orElse("").replaceFirst(";.*", "");
        facts.add(line, "answers " + status + " " + type);
        if (type.equals("application/json")) {
            JsonFields.describe(line, response.body(), facts);
        }
        return response.body();
    }

    /** Returns the facts, after checking that each route was called. */
    Facts facts() throws ReflectiveOperationException {
        List<String> paths = new ArrayList<>(Sources.find("server/src/main/java", "case \"(/[^\"]*)\""));
        apiRoutes().keySet().forEach(name -> paths.add("/api/v1/" + name));
        assertThat(paths.stream().filter(path -> !succeeded.contains(path)))
                .as("routes whose answers are not checked; call each in Scenario")
                .isEmpty();
        return facts;
    }

    private static Map<?, ?> apiRoutes() throws ReflectiveOperationException {
        Class<?> routes = Class.forName("io.holdfast.server.console.ApiRoutes");
        Constructor<?> constructor = routes.getDeclaredConstructors()[0];
        Method all = routes.getDeclaredMethod("all");
        constructor.setAccessible(true);
        all.setAccessible(true);
        return (Map<?, ?>) all.invoke(constructor.newInstance(new Object[constructor.getParameterCount()]));
    }
}
