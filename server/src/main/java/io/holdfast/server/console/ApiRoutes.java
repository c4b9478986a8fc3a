// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.console;

import com.google.protobuf.Message;
import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.BrowsePage;
import io.holdfast.protocol.v1.ClusterOverview;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Counters;
import io.holdfast.protocol.v1.Feed;
import io.holdfast.protocol.v1.Guard;
import io.holdfast.protocol.v1.InspectQuery;
import io.holdfast.protocol.v1.Inspection;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.ListedObject;
import io.holdfast.protocol.v1.NamedObject;
import io.holdfast.protocol.v1.NamesAnswer;
import io.holdfast.protocol.v1.NamesQuery;
import io.holdfast.protocol.v1.NodeSeries;
import io.holdfast.protocol.v1.NodeStatus;
import io.holdfast.protocol.v1.ObjectPage;
import io.holdfast.protocol.v1.Outcome;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.protocol.v1.SessionDetail;
import io.holdfast.protocol.v1.Value;
import io.holdfast.server.admin.NodeOperations;
import io.holdfast.server.admin.NodeSecurity;
import io.holdfast.server.config.NodeConfig;
import io.holdfast.server.discovery.PeerDiscovery;
import io.holdfast.server.json.ValueWriter;
import io.holdfast.statemachine.Kernel;
import io.holdfast.statemachine.NameBrowser;
import io.holdfast.statemachine.OperatorView;
import io.holdfast.statemachine.StateCursor;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Resources and actions of the API. They read the state that this node has applied. */
final class ApiRoutes {
    /** Routes that may scan many rows. They have a thread of their own, so that they delay no other page. */
    static final Set<String> SEARCHES = Set.of("browse", "problems");

    private static final List<Kind> KINDS =
            Stream.of(Kind.values()).filter(kind -> kind != Kind.UNRECOGNIZED).toList();

    /** Maximum length of the text of a value in a list of objects. */
    private static final int LISTED_CHARACTERS = 200;

    /** Objects of a page. Each inspection may list hundreds of waiters. */
    private static final int PAGE = 50;

    /** Size above which a page omits the content of a Value, in bytes. */
    private static final int LISTED_BYTES = 1 << 10;

    private final NodeConfig config;
    private final NodeOperations operations;
    private final PeerDiscovery peers;
    private final NodeSecurity security;
    private final Samples samples;
    private final ToIntFunction<Feed> watches;
    private final ContentRoutes contents;
    private final ProblemRoutes problems;

    /** Code of a route. It may block. */
    interface Resource {
        Message answer(ApiCall call) throws IOException;
    }

    /** @param needsAdmin false if any user may call it; it then checks the rights to objects itself */
    record Route(String method, boolean needsAdmin, Resource resource) {}

    ApiRoutes(
            NodeConfig config,
            NodeOperations operations,
            PeerDiscovery peers,
            NodeSecurity security,
            Samples samples,
            ToIntFunction<Feed> watches) {
        this.config = config;
        this.operations = operations;
        this.peers = peers;
        this.security = security;
        this.samples = samples;
        this.watches = watches;
        this.contents = new ContentRoutes(operations);
        this.problems = new ProblemRoutes(operations);
    }

    /** Returns all routes, by their paths below {@code /api/v1/}. */
    Map<String, Route> all() {
        return Map.ofEntries(
                Map.entry("cluster", new Route("GET", false, this::cluster)),
                Map.entry("counters", new Route("GET", false, call -> counters())),
                Map.entry("objects", new Route("GET", false, this::objects)),
                Map.entry("object", view((call, state) -> state.inspect(call.id("id"), call.text("key")))),
                Map.entry("browse", view(ApiRoutes::browse)),
                Map.entry("rights", view((call, state) -> state.rights(call.id("id")))),
                Map.entry(
                        "lock-keys",
                        view((call, state) -> state.lockKeys(call.id("id"), call.text("prefix"), call.text("after")))),
                Map.entry("watches", view((call, state) -> state.feeds(call.text("after"), watches))),
                Map.entry("contents", new Route("GET", false, contents::contents)),
                Map.entry("set-entry", new Route("POST", false, contents::set)),
                Map.entry("remove-entry", new Route("POST", false, contents::remove)),
                Map.entry("purge", new Route("POST", false, contents::purge)),
                Map.entry("redrive", new Route("POST", false, contents::redrive)),
                Map.entry("problems", new Route("GET", false, problems::problems)),
                Map.entry("queue", new Route("GET", false, problems::queue)),
                Map.entry("usage", new Route("GET", false, problems::usage)),
                Map.entry("series", new Route("GET", false, this::series)),
                Map.entry("access", new Route("GET", true, call -> operations.access())),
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

    private Route view(BiFunction<ApiCall, OperatorView, Message> reading) {
        return new Route("GET", false, call -> call.read(operations.raft(), state -> reading.apply(call, state)));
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
                .addAllNodes(nodes)
                .addAllFindings(Findings.ofNodes(nodes, Instant.now()));
        operations.stalenessNanos().ifPresent(age -> overview.setAgeMillis(TimeUnit.NANOSECONDS.toMillis(age)));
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

    private NodeSeries series(ApiCall call) {
        samples.take(operations.status(), System.currentTimeMillis());
        return samples.after(call.number("after"));
    }

    private static BrowsePage browse(ApiCall call, OperatorView state) {
        NameBrowser.Order order = call.choice("sort", List.of(NameBrowser.Order.values()));
        return new NameBrowser(state, call.text("prefix"), call.choice("kind", KINDS))
                .page(order, call.flag("folders"), call.text("after"), ApiRoutes::shorten);
    }

    private static ListedObject.Builder shorten(ListedObject.Builder listed) {
        Inspection whole = listed.getInspection();
        if (whole.hasValue() || whole.getElection().hasValue()) {
            Value value = whole.hasValue()
                    ? whole.getValue().getValue()
                    : whole.getElection().getValue();
            ValueWriter text = ValueWriter.preview(value, LISTED_CHARACTERS - 3);
            listed.setValue(text.text() + (text.isCut() ? "..." : ""));
        }
        return listed.setInspection(brief(whole));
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
        Optional<Command> ofKey = call.read(operations.leader(), state -> state.releaseKey(grant));
        if (ofKey.isPresent()) {
            return contents.run(call, ofKey.get());
        }
        Outcome outcome = operations.forceRelease(call.login().user(), grant);
        if (outcome.hasRefused()) {
            throw ApiException.of(outcome.getRefused());
        }
        return outcome.getDone();
    }
}
