// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.console;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.holdfast.protocol.text.Printable;
import io.holdfast.protocol.v1.Feed;
import io.holdfast.protocol.v1.Problem;
import io.holdfast.protocol.v1.Right;
import io.holdfast.server.admin.NodeOperations;
import io.holdfast.server.admin.NodeSecurity;
import io.holdfast.server.audit.AuditEvent;
import io.holdfast.server.config.NodeConfig;
import io.holdfast.server.discovery.PeerDiscovery;
import io.holdfast.server.http.HttpPort;
import io.holdfast.server.http.WebRequest;
import io.holdfast.server.http.WebResponse;
import io.holdfast.server.http.WebThreads;
import io.holdfast.statemachine.access.Policy;
import io.holdfast.statemachine.contents.RefusedReadException;
import java.io.IOException;
import java.net.UnknownHostException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.ToIntFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Serves the files of the console, and guards its API. Without authentication, it serves only on a loopback address.
 */
public final class Console implements HttpPort.Handler {
    private static final String API = "/api/v1/";

    /** Header that each action needs. A page of another site cannot set it, so it cannot forge an action. */
    private static final String CONFIRMATION = "Holdfast-Confirm";

    private static final Pattern LOCAL_HOST = Pattern.compile("(localhost|127(\\.\\d{1,3}){3}|\\[::1])(:\\d+)?");

    private final NodeSecurity security;
    private final Map<String, ApiRoutes.Route> routes;
    private final boolean isLoopback;
    private final WebThreads reads = new WebThreads("http-console", 2);
    private final WebThreads searches = new WebThreads("http-searches", 1);
    private final WebThreads actions = new WebThreads("http-actions", 2);

    /**
     * Creates the console of a node.
     *
     * @param watches returns the number of open watches of a feed
     */
    public Console(
            NodeConfig config,
            NodeOperations operations,
            PeerDiscovery peers,
            NodeSecurity security,
            Samples samples,
            ToIntFunction<Feed> watches)
            throws UnknownHostException {
        this.security = security;
        this.routes = new ApiRoutes(config, operations, peers, security, samples, watches).all();
        this.isLoopback = config.self().http().isLoopback();
    }

    @Override
    public CompletableFuture<WebResponse> handle(WebRequest request) {
        Policy policy = security.policy().get();
        // A foreign site can resolve its own name to a loopback address (DNS rebinding), but then sends that name.
        if (!policy.isEnabled()
                && !(isLoopback && LOCAL_HOST.matcher(request.header("Host")).matches())) {
            return refuse(
                    403, "Without authentication, the console serves only on loopback. Run 'holdfast auth enable'.");
        }
        String path = request.path();
        if (path.startsWith(API)) {
            return api(request, path.substring(API.length()), policy);
        }
        return reads.run(() -> ConsoleFiles.find(path).orElseGet(() -> problem(404, "There is no such page.")));
    }

    private CompletableFuture<WebResponse> api(WebRequest request, String name, Policy policy) {
        ApiRoutes.Route route = routes.get(name);
        if (route == null) {
            return refuse(404, "The API has no such resource.");
        }
        if (!route.method().equals(request.method())) {
            return refuse(405, "Use the method " + route.method() + ".");
        }
        boolean isAction = route.method().equals("POST");
        if (isAction && !request.header(CONFIRMATION).equals("yes")) {
            return refuse(428, "An action needs the header '" + CONFIRMATION + ": yes'.");
        }
        WebThreads threads = isAction ? actions : ApiRoutes.SEARCHES.contains(name) ? searches : reads;
        return security.authenticator()
                .authenticate(request.credentials(), policy)
                .thenCompose(login -> threads.run(login.user(), () -> answer(name, route, new ApiCall(request, login))))
                .exceptionally(failure -> WebResponse.refused(failure, Console::problem));
    }

    private WebResponse answer(String name, ApiRoutes.Route route, ApiCall call) {
        ApiException failure;
        try {
            Policy policy = security.policy().get();
            if (route.needsAdmin() && !policy.isAdmin(call.login().user())) {
                throw ApiException.of(policy.denial(call.login().user(), Right.RIGHT_ADMIN, "the cluster"));
            }
            WebResponse response = json(200, route.resource().answer(call));
            audit(name, route, call, route.needsAdmin() ? AuditEvent.Outcome.DONE : AuditEvent.Outcome.ACCEPTED, "");
            return response;
        } catch (ApiException e) {
            failure = e;
        } catch (RefusedReadException e) {
            failure = ApiException.ofInput(e.refusal());
        } catch (IOException
                | CompletionException
                | IllegalStateException
                | IllegalArgumentException
                | UnsupportedOperationException e) {
            Throwable cause = e instanceof CompletionException && e.getCause() != null ? e.getCause() : e;
            failure = new ApiException(409, String.valueOf(cause.getMessage()));
        }
        String detail = String.valueOf(failure.getMessage());
        if (failure.status == 403) {
            audit(name, route, call, AuditEvent.Outcome.REFUSED, ": " + detail);
        } else if (failure.status == ApiException.OUTCOME_UNKNOWN) {
            audit(name, route, call, AuditEvent.Outcome.UNKNOWN, "");
        } else if (route.needsAdmin()) {
            audit(name, route, call, AuditEvent.Outcome.FAILED, ": " + detail);
        }
        return problem(failure.status, detail);
    }

    private void audit(String name, ApiRoutes.Route route, ApiCall call, AuditEvent.Outcome outcome, String reason) {
        if (outcome == AuditEvent.Outcome.REFUSED || route.method().equals("POST")) {
            String arguments = Stream.of("id", "fencing-token", "node")
                    .filter(call.request().parameters()::containsKey)
                    .map(key -> key + "=" + call.request().parameter(key))
                    .collect(Collectors.joining(" "));
            security.audit()
                    .record(call.login().name(), call.login().address(), API + name, outcome, arguments + reason);
        }
    }

    private static CompletableFuture<WebResponse> refuse(int status, String detail) {
        return CompletableFuture.completedFuture(problem(status, detail));
    }

    private static WebResponse problem(int status, String detail) {
        return json(status, Problem.newBuilder().setDetail(detail).build());
    }

    private static WebResponse json(int status, Message message) {
        try {
            String body = JsonFormat.printer()
                    .preservingProtoFieldNames()
                    .alwaysPrintFieldsWithNoPresence()
                    .omittingInsignificantWhitespace()
                    .print(message);
            return new WebResponse(status, "application/json", Printable.lines(body) + "\n");
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException(e);
        }
    }
}
