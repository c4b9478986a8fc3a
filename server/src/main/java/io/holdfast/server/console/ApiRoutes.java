// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.console;

import com.google.protobuf.Message;
import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.ClusterOverview;
import io.holdfast.protocol.v1.Counters;
import io.holdfast.protocol.v1.Guard;
import io.holdfast.protocol.v1.InspectQuery;
import io.holdfast.protocol.v1.Inspection;
import io.holdfast.protocol.v1.NamedObject;
import io.holdfast.protocol.v1.NamesAnswer;
import io.holdfast.protocol.v1.NamesQuery;
import io.holdfast.protocol.v1.NodeStatus;
import io.holdfast.protocol.v1.ObjectPage;
import io.holdfast.protocol.v1.Outcome;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.protocol.v1.SessionDetail;
import io.holdfast.server.admin.NodeOperations;
import io.holdfast.server.admin.NodeSecurity;
import io.holdfast.server.config.NodeConfig;
import io.holdfast.server.discovery.PeerDiscovery;
import io.holdfast.statemachine.Kernel;
import io.holdfast.statemachine.StateCursor;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Resources and actions of the API. They read the state that this node has applied. */
final class ApiRoutes {
    /** Objects of a page. Each inspection may list hundreds of waiters. */
    private static final int PAGE = 50;

    /** Size above which a page omits the content of a Value, in bytes. */
    private static final int LISTED_BYTES = 1 << 10;

    private final NodeConfig config;
    private final NodeOperations operations;
    private final PeerDiscovery peers;
    private final NodeSecurity security;

    /** Code of a route. It may block. */
    interface Resource {
        Message answer(ApiCall call) throws IOException;
    }

    /** @param needsAdmin false if any user may call it; it then checks the rights to objects itself */
    record Route(String method, boolean needsAdmin, Resource resource) {}

    ApiRoutes(NodeConfig config, NodeOperations operations, PeerDiscovery peers, NodeSecurity security) {
        this.config = config;
        this.operations = operations;
        this.peers = peers;
        this.security = security;
    }

    /** Returns all routes, by their paths below {@code /api/v1/}. */
    Map<String, Route> all() {
        return Map.ofEntries(
                Map.entry("cluster", new Route("GET", false, this::cluster)),
                Map.entry("counters", new Route("GET", false, call -> counters())),
                Map.entry("objects", new Route("GET", false, this::objects)),
                Map.entry("object", new Route("GET", false, this::object)),
                Map.entry("sessions", new Route("GET", true, call -> operations.listSessions(call.number("after")))),
                Map.entry("session", new Route("GET", true, this::session)),
                Map.entry("deadlocks", new Route("GET", true, call -> read(StateCursor::waitGraph))),
                Map.entry("force-release", new Route("POST", false, this::forceRelease)),
                Map.entry("end-session", new Route("POST", true, call -> operations.endSession(call.id("id")))),
                Map.entry(
                        "transfer-leadership",
                        new Route(
                                "POST",
                                true,
                                call -> operations.transferLeadership(
                                        call.request().parameter("node")))),
                Map.entry("snapshot", new Route("POST", true, call -> operations.takeSnapshot())));
    }

    private <T extends @Nullable Object> T read(Function<StateCursor, T> reader) throws IOException {
        try (StateCursor state = operations.raft().state().openCursor()) {
            return reader.apply(state);
        }
    }

    private ClusterOverview cluster(ApiCall call) {
        List<NodeStatus> nodes =
                new ArrayList<>(peers.statuses(call.request().credentials().authorization()));
        nodes.add(operations.status());
        nodes.sort(Comparator.comparing(NodeStatus::getNode));
        ClusterOverview.Builder overview = ClusterOverview.newBuilder()
                .setNode(config.self().name())
                .setUser(call.login().name())
                .setAdmin(security.policy().get().isAdmin(call.login().user()))
                .addAllNodes(nodes);
        config.members()
                .forEach(member -> overview.putConsoles(
                        member.name(), config.security().url(member.advertised().http())));
        return overview.build();
    }

    private Counters counters() throws IOException {
        Kernel kernel = operations.raft().state().kernel();
        if (kernel == null) {
            throw new IOException("this node is installing a snapshot; use another node");
        }
        return Counters.newBuilder()
                .setTimeMillis(TimeUnit.NANOSECONDS.toMillis(System.nanoTime()))
                .setRevision(kernel.revision())
                .setAppliedIndex(kernel.appliedIndex())
                .setSessions(kernel.sessionCount())
                .setRefusals(security.audit().refusals())
                .build();
    }

    private ObjectPage objects(ApiCall call) throws IOException {
        NamesQuery.Builder names = NamesQuery.newBuilder()
                .setPrefix(call.request().parameter("prefix"))
                .setAfter(call.request().parameter("after"))
                .setLimit(PAGE);
        return read(state -> {
            NamesAnswer found = state.answer(
                            Query.newBuilder().setNames(names).build(),
                            call.login().caller())
                    .getNames();
            ObjectPage.Builder page = ObjectPage.newBuilder().setNext(found.getNext());
            for (NamedObject object : found.getObjectsList()) {
                Answer answer = inspect(state, call, object.getObject());
                page.addObjects(
                        answer.hasInspection()
                                ? brief(answer.getInspection())
                                : Inspection.newBuilder()
                                        .setObject(object.getObject())
                                        .setName(object.getName())
                                        .setKind(object.getKind())
                                        .build());
            }
            return page.build();
        });
    }

    /** Returns the inspection without the values that could make a page many megabytes long. */
    private static Inspection brief(Inspection whole) {
        Inspection.Builder brief = whole.toBuilder();
        brief.getParametersBuilder().clearAttachment();
        if (whole.getValue().getSerializedSize() > LISTED_BYTES) {
            brief.getValueBuilder().clearValue();
        }
        return brief.build();
    }

    private static Answer inspect(StateCursor state, ApiCall call, long object) {
        Query query = Query.newBuilder()
                .setInspect(InspectQuery.newBuilder().setObject(object))
                .build();
        return state.answer(query, call.login().caller());
    }

    private Inspection object(ApiCall call) throws IOException {
        Answer answer = read(state -> inspect(state, call, call.id("id")));
        if (answer.hasRefused()) {
            throw ApiException.of(answer.getRefused());
        }
        return answer.getInspection();
    }

    private SessionDetail session(ApiCall call) throws IOException {
        long id = call.id("id");
        return read(state -> Optional.ofNullable(state.session(id)))
                .orElseThrow(() -> new ApiException(404, "There is no session " + id + "."));
    }

    /** Names the token, so that the action cannot hit a later holder than the one that the user has confirmed. */
    private Reply forceRelease(ApiCall call) throws IOException {
        Guard grant = Guard.newBuilder()
                .setLock(call.id("id"))
                .setToken(call.id("fencing-token"))
                .build();
        Outcome outcome = operations.forceRelease(call.login().user(), grant);
        if (outcome.hasRefused()) {
            throw ApiException.of(outcome.getRefused());
        }
        return outcome.getDone();
    }
}
