// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.api;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.google.common.base.Ascii;
import com.google.common.base.Utf8;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.Message;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Comparison;
import io.holdfast.protocol.v1.Guard;
import io.holdfast.protocol.v1.OptionsProto;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.TransactionCondition;
import io.holdfast.protocol.v1.TransactionStep;
import io.holdfast.server.json.Fields;
import io.holdfast.server.json.ValueReader;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Reads one request from JSON. Each wrong input causes an {@link ApiError} with the path of its field. */
final class RequestReader {
    static final int DEPTH = 128;

    /** Bound on the memory of a parsed body. It suffices for the largest number of parts of a value. */
    static final int TOKENS = 400_000;

    private static final JsonFactory JSON = ValueReader.parsers(TOKENS, DEPTH);

    /** Defaults in operations, where the protocol's own would be refused or would wait forever. */
    private static final Map<String, Object> DEFAULTS =
            Map.of("permits", 1, "max", 1, "count", 1, "limit", 100, "timeout", "0s", "max_delay", "0s");

    /** Further fields that an operation needs. Without a slice or a factor, a call would empty its list. */
    private static final Set<String> REQUIRED = Set.of(
            "holdfast.v1.ListSetSlice.slice",
            "holdfast.v1.ListDeleteSlice.slice",
            "holdfast.v1.ListRepeat.times",
            "holdfast.v1.LockExtend.lease_nanos",
            "holdfast.v1.OpenObject.name",
            "holdfast.v1.OpenObject.parameters",
            "holdfast.v1.CreateObject.parameters",
            "holdfast.v1.DeleteObject.name",
            "holdfast.v1.ExpireObject.name");

    private final String cluster;
    private final boolean hasSession;
    private long waitNanos;
    private Holds.@Nullable Hold hold;
    private boolean selectsHeldLock;

    RequestReader(String cluster, boolean hasSession) {
        this.cluster = cluster;
        this.hasSession = hasSession;
    }

    /** Returns the longest time for which the request may wait. */
    long waitNanos() {
        return waitNanos;
    }

    /** Returns the lock in the field {@code hold}; 0 if the request has none. */
    long heldLock() {
        return hold == null ? 0 : hold.lock();
    }

    /** Returns whether the request selects the lock of its hold by the id. Steps of a transaction do not count. */
    boolean selectsHeldLock() {
        return selectsHeldLock;
    }

    static Fields parse(ByteString body) {
        if (!body.isValidUtf8()) {
            throw ApiError.invalid("body", "it is not UTF-8");
        }
        String text = body.isEmpty() ? "{}" : body.toStringUtf8();
        try {
            // Tools of Windows begin a file with a byte order mark.
            return new Fields(ValueReader.parse(text.startsWith("\uFEFF") ? text.substring(1) : text, JSON));
        } catch (IllegalArgumentException e) {
            String limit = e.getCause() instanceof StreamConstraintsException cause ? cause.getOriginalMessage() : "";
            if (limit.contains("nesting")) {
                throw ApiError.tooLarge("json-depth", "The nesting of the body", DEPTH);
            }
            throw limit.contains("Token count")
                    ? ApiError.tooLarge("json-tokens", "The number of tokens in the body", TOKENS)
                    : ApiError.invalid("body", String.valueOf(e.getMessage()));
        }
    }

    /** Returns the Command or the Query. */
    Message read(Route route, Fields json) {
        Message.Builder request = request(route, json, "");
        if (request instanceof Command.Builder command) {
            FieldDescriptor kind = route.kind();
            if (kind != null && isGiven(json, "create")) {
                if (command.getName().isEmpty()) {
                    throw ApiError.invalid("create", "it needs a name");
                }
                Parameters.Builder parameters = command.getOpeningBuilder();
                parameters.setField(kind, element(parameters, kind, withDefaults(kind, json.take("create")), "create"));
            }
            field(command, Command.getDescriptor().findFieldByNumber(Command.RETAIN_RESULTS_FIELD_NUMBER), json, "");
        }
        requireAllTaken(json, "");
        waitNanos = route.mayWait() ? waitNanos : 0; // no step of a transaction waits
        if (route.path().equals("condition/wait")) { // with any timeout, it then waits for the lock
            waitNanos = Math.max(1, waitNanos);
        }
        return request.build();
    }

    /** Completes parameters, so that a Value is a counter from 0, and a limiter may use its permits at once. */
    private static @Nullable Object withDefaults(FieldDescriptor kind, @Nullable Object json) {
        if (!(json instanceof Map<?, ?> given)) {
            return json;
        }
        Map<Object, Object> all = new LinkedHashMap<>();
        if (kind.getName().equals("value") && !given.containsKey("typecode")) {
            all.putAll(Map.of("typecode", "q", "initial", 0));
        }
        Object permits = given.get("permits");
        if (permits != null && kind.getMessageType().findFieldByName("burst") != null) {
            all.put("burst", permits);
        }
        all.putAll(given);
        return all;
    }

    private Message.Builder request(Route route, Fields json, String path) {
        if (json.has("guards") && !isGiven(json, "guards")) { // an unset variable must not remove the fence
            throw ApiError.invalid(path + "guards", "it is null; send a list of holds, or omit the field");
        }
        if (route.path().startsWith("lock-table/") && !route.actsOnHold() && !isGiven(json, "key")) {
            throw ApiError.invalid(path + "key", "the field is missing");
        }
        Message.Builder request = route.isCommand() ? Command.newBuilder() : Query.newBuilder();
        if (needsSession(route.outer()) || needsSession(route.operation())) {
            requireSession(ApiRequest.SESSION, route.path());
        }
        hold = null;
        waitNanos = Long.MAX_VALUE;
        Message.Builder outer = request.newBuilderForField(route.outer());
        Message.Builder operation = route.kind() == null ? outer : outer.newBuilderForField(route.operation());
        route.commonFields().forEach(field -> argument(route, outer, field, json, path));
        operation.getDescriptorForType().getFields().forEach(field -> argument(route, operation, field, json, path));
        if (route.kind() != null) {
            outer.setField(route.operation(), operation.build());
            selectObject(route, request, outer, json, path);
        }
        if (route.isCommand()) {
            field(request, Command.getDescriptor().findFieldByNumber(Command.GUARDS_FIELD_NUMBER), json, path);
        }
        return request.setField(route.outer(), outer.build());
    }

    private void selectObject(Route route, Message.Builder request, Message.Builder outer, Fields json, String path) {
        FieldDescriptor object = outer.getDescriptorForType().findFieldByNumber(1);
        Holds.Hold held = hold;
        if (held != null && held.isShared() && outer.getDescriptorForType().findFieldByName("shared") != null) {
            outer.setField(outer.getDescriptorForType().findFieldByName("shared"), true);
        }
        if (isGiven(json, "name")) {
            String name = at(path + "name", () -> json.text("name"));
            if (name.isEmpty() || Utf8.encodedLength(name) > Limits.NAME_BYTES || isGiven(json, "object")) {
                throw ApiError.invalid(
                        path + "name", "send either a name of 1 to " + Limits.NAME_BYTES + " bytes, or 'object'");
            }
            if (request instanceof Command.Builder command) {
                command.setName(name);
            } else {
                ((Query.Builder) request).setName(name);
            }
        } else if (isGiven(json, "object")) {
            field(outer, object, json, path);
        } else if (held != null && route.actsOnHold()) {
            outer.setField(object, held.lock());
        } else {
            throw ApiError.invalid(path + "name", "the field is missing");
        }
        selectsHeldLock =
                path.isEmpty() && held != null && outer.getField(object).equals(held.lock());
    }

    /** Reads a field of an operation. Those for holds and waits have rules of their own. */
    private void argument(Route route, Message.Builder message, FieldDescriptor field, Fields json, String path) {
        String name = JsonForm.of(field).name();
        Object byDefault = defaultOf(route, field);
        switch (name) {
            case "token" -> {
                Holds.Hold held = at(path + "hold", () -> Holds.parse(cluster, json.take("hold")));
                message.setField(field, held.token());
                hold = held;
            }
            case "owner_tag" -> message.setField(field, hold != null ? hold.owner() : owner(json, path + "owner"));
            case "timeout" -> timeout(message, field, isGiven(json, name) ? json.take(name) : byDefault, path + name);
            default -> {
                if (byDefault != null && !isGiven(json, name)) {
                    message.setField(field, JsonForm.read(field, byDefault));
                } else if (isRequired(field) && !isGiven(json, field)) {
                    throw ApiError.invalid(path + name, "the field is missing");
                } else {
                    field(message, field, json, path);
                }
                if (name.equals("lease") && message.getField(field).equals(0L)) {
                    requireSession(path + name, "a hold without a lease");
                }
            }
        }
    }

    /** Returns the JSON that stands for an absent field of an operation; null if there is none. */
    static @Nullable Object defaultOf(Route route, FieldDescriptor field) {
        boolean isSetting = route.operation().getName().contains("set_");
        return route.onlyWaits() || isSetting
                ? null
                : DEFAULTS.get(JsonForm.of(field).name());
    }

    /** Returns whether an operation needs the field. Without an index, a call would silently use the first element. */
    static boolean isRequired(FieldDescriptor field) {
        if (field.isRepeated()) {
            return field.getName().equals("values") || field.getName().equals("ids");
        }
        return (JsonForm.of(field).type() == JsonForm.Type.VALUE
                        || field.getName().equals("index")
                        || REQUIRED.contains(field.getFullName()))
                && field.getContainingOneof() == null;
    }

    private long owner(Fields json, String path) {
        if (!isGiven(json, "owner")) {
            return Holds.newOwner();
        }
        requireSession(path, "a named owner"); // two programs could choose the same name
        return at(path, () -> Holds.owner(json.text("owner")));
    }

    private void timeout(Message.Builder operation, FieldDescriptor field, @Nullable Object json, String path) {
        if (json == null) {
            throw ApiError.invalid(path, "the field is missing; send a duration, or \"forever\"");
        }
        if (json.equals("forever")) {
            requireSession(path, "a wait without an end");
        } else {
            waitNanos = json.equals("0s") ? 0 : at(path, () -> JsonForm.nanos(json));
            operation.setField(field, waitNanos);
        }
    }

    private void field(Message.Builder message, FieldDescriptor field, Fields json, String prefix) {
        if (!isGiven(json, field)) {
            return;
        }
        JsonForm form = JsonForm.of(field);
        String path = prefix + form.name();
        Object given = json.take(form.name());
        OneofDescriptor choice = field.getRealContainingOneof();
        if (choice != null && message.hasOneof(choice)) {
            throw ApiError.invalid(
                    path,
                    "it excludes '" + message.getOneofFieldDescriptor(choice).getName() + "'");
        }
        if (!Boolean.FALSE.equals(given) && needsSession(field)) {
            requireSession(path, "this field");
        }
        if (field.isRepeated()) {
            List<?> all = at(path, () -> JsonForm.as(List.class, given, "a list"));
            for (int i = 0; i < all.size(); i++) {
                message.addRepeatedField(field, element(message, field, all.get(i), path + "[" + i + "]"));
            }
        } else {
            message.setField(field, element(message, field, given, path));
        }
    }

    private Object element(Message.Builder parent, FieldDescriptor field, @Nullable Object given, String path) {
        if (JsonForm.of(field).type() != JsonForm.Type.MESSAGE) {
            return at(path, () -> JsonForm.read(field, given));
        }
        Message.Builder message = parent.newBuilderForField(field);
        if (message instanceof Guard.Builder) {
            return at(path, () -> Holds.parse(cluster, given).guard());
        }
        Fields json = at(path, () -> new Fields(given));
        String prefix = path + ".";
        if (message instanceof Query.Builder query) {
            query.mergeFrom(step(json, prefix, false));
        } else if (message instanceof TransactionStep.Builder step) {
            Message request = step(json, prefix, true);
            if (request instanceof Command command) {
                step.setCommand(command);
            } else {
                step.setQuery((Query) request);
            }
            field(step, TransactionStep.getDescriptor().findFieldByName("discard_result"), json, prefix);
        } else {
            Message.Builder flat = message instanceof TransactionCondition.Builder test && !isGiven(json, "held")
                    ? test.getComparisonBuilder()
                    : message;
            if (flat instanceof Comparison.Builder && !isGiven(json, "query")) {
                throw ApiError.invalid(path, "it needs 'held' or 'query'");
            }
            flat.getDescriptorForType().getFields().forEach(each -> field(flat, each, json, prefix));
        }
        requireAllTaken(json, prefix);
        if (message instanceof Parameters.Builder && message.getAllFields().isEmpty()) {
            throw ApiError.invalid(path, "it needs a kind, as in {\"dict\": {}}");
        }
        return message.build();
    }

    private Message step(Fields json, String prefix, boolean mayWrite) {
        String operation = at(prefix + "op", () -> json.text("op"));
        Route route = Route.ALL.get(operation);
        if (route == null || route.kind() == null || (route.isCommand() && !mayWrite)) {
            throw ApiError.invalid(
                    prefix + "op", Fields.excerpt(operation) + " is not allowed here; send for example dict/get");
        }
        return request(route, json, prefix).build();
    }

    static boolean needsSession(FieldDescriptor field) {
        return field.getOptions().getExtension(OptionsProto.needsSession);
    }

    private void requireSession(String path, String subject) {
        if (!hasSession) {
            throw ApiError.invalid(path, subject + " needs a session; see /v1/sessions/open");
        }
    }

    /** Returns whether a field is present. Takes a null, which many encoders write for an absent field. */
    static boolean isGiven(Fields json, String name) {
        json.dropNull(name);
        return json.has(name);
    }

    /** Returns the same for a field of the protocol. For a single value, null is that value. */
    private static boolean isGiven(Fields json, FieldDescriptor field) {
        JsonForm form = JsonForm.of(field);
        boolean acceptsNull = form.type() == JsonForm.Type.VALUE && !field.isRepeated();
        return acceptsNull ? json.has(form.name()) : isGiven(json, form.name());
    }

    static void requireAllTaken(Fields json, String prefix) {
        if (!json.names().isEmpty()) {
            throw ApiError.invalid(
                    prefix + json.names().iterator().next(), "the field is not known here; see /v1/openapi.json");
        }
    }

    /** Runs a reader, and adds the path to its error. */
    static <T> T at(String path, Supplier<T> reader) {
        try {
            return reader.get();
        } catch (IllegalArgumentException e) {
            throw ApiError.invalid(path, Ascii.truncate(String.valueOf(e.getMessage()), 400, "..."));
        }
    }
}
