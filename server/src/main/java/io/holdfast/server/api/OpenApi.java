// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.CaseFormat;
import com.google.common.io.Resources;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.DeadlockLink;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.protocol.v1.WatchEvent;
import io.holdfast.server.json.ValueReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds the OpenAPI document. The resource {@code openapi.json} has the parts that no descriptor implies. */
final class OpenApi {
    private final ProtoComments comments = new ProtoComments();
    private final Map<String, Object> document;
    private final Map<String, Object> schemas;

    /** Schemas of the fields that the API adds to operations, and examples by the names of fields and kinds. */
    private final Map<String, Object> added;

    private final Map<String, Object> examples;

    private OpenApi() throws IOException {
        document = map(
                ValueReader.parse(Resources.toString(Resources.getResource(OpenApi.class, HttpApi.DOCUMENT), UTF_8)));
        schemas = map(map(document.get("components")).get("schemas"));
        added = map(document.remove("x-fields"));
        examples = map(document.remove("x-examples"));
    }

    static Map<String, Object> document() {
        try {
            return new OpenApi().build();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Map<String, Object> build() {
        Map<String, Object> paths = map(document.get("paths"));
        Map<String, Object> tags = new TreeMap<>(map(document.remove("x-tags")));
        for (Route route : Route.ALL.values()) {
            String tag = route.path().split("/", 2)[0];
            tags.putIfAbsent(tag, comments.of(route.outer().getMessageType()));
            paths.put(HttpApi.PREFIX + route.path(), Map.of("post", operation(route, tag)));
        }
        Stream.of(WatchEvent.getDescriptor(), DeadlockLink.getDescriptor()).forEach(this::message);
        document.put(
                "tags",
                tags.entrySet().stream()
                        .map(tag -> json("name", tag.getKey(), "description", tag.getValue()))
                        .toList());
        return document;
    }

    private Map<String, Object> operation(Route route, String tag) {
        String words = route.path().replace('/', '-');
        String name = CaseFormat.LOWER_HYPHEN.to(CaseFormat.UPPER_CAMEL, words);
        Map<String, Object> example = new LinkedHashMap<>();
        schemas.put(name + "Request", request(route, example));
        example.putAll(map(examples.getOrDefault(route.path(), Map.of())));
        String summary = route.path().replace("/", ": ").replace('-', ' ');
        String description = Stream.of(
                        comments.of(route.operation()),
                        comments.of(route.operation().getMessageType()),
                        summary + ".")
                .filter(text -> !text.isEmpty())
                .findFirst()
                .orElseThrow();
        List<Object> headers = new ArrayList<>(List.of(reference(
                "parameters",
                RequestReader.needsSession(route.outer()) || RequestReader.needsSession(route.operation())
                        ? "RequiredSession"
                        : "Session")));
        Map<String, Object> responses = json(
                "200",
                json("description", "The request has succeeded.", "content", content(json("schema", result(route)))));
        if (route.isCommand()) {
            headers.add(reference("parameters", "Key"));
        }
        if (route.mayWait()) {
            headers.add(reference("parameters", "Prefer"));
            responses.put("202", reference("responses", "Waiting"));
        }
        responses.putAll(json("4XX", reference("responses", "Error"), "5XX", reference("responses", "Error")));
        Map<String, Object> operation =
                json("operationId", CaseFormat.LOWER_HYPHEN.to(CaseFormat.LOWER_CAMEL, words), "tags", List.of(tag));
        operation.putAll(json("summary", summary, "description", description, "parameters", headers));
        operation.put(
                "requestBody",
                json(
                        "required",
                        true,
                        "content",
                        content(json("schema", reference("schemas", name + "Request"), "example", example))));
        operation.put("responses", responses);
        return operation;
    }

    /** Returns the schema of the body, and fills its example. */
    private Map<String, Object> request(Route route, Map<String, Object> example) {
        Map<String, Object> fields = new LinkedHashMap<>();
        List<String> required = new ArrayList<>();
        FieldDescriptor kind = route.kind();
        if (kind != null) {
            add(fields, "name", "object");
            if (!route.actsOnHold()) {
                example.put("name", "my-" + kind.getName());
            }
            if (route.isCommand() && !route.actsOnHold()) {
                fields.put("create", message(kind.getMessageType()));
                example.put("create", examples.getOrDefault("create " + kind.getName(), Map.of()));
            }
        }
        route.commonFields().forEach(field -> argument(route, field, fields, required));
        route.operation().getMessageType().getFields().forEach(field -> {
            argument(route, field, fields, required);
            String name = JsonForm.of(field).name();
            if (examples.containsKey(name)) {
                example.put(name, examples.get(name));
            }
        });
        required.forEach(name -> example.putIfAbsent(name, examples.getOrDefault(name, 1)));
        if (route.isCommand()) {
            add(fields, "guards", "retain_results");
        }
        return object(fields, required);
    }

    private void argument(Route route, FieldDescriptor field, Map<String, Object> fields, List<String> required) {
        String name = JsonForm.of(field).name();
        Object byDefault = RequestReader.defaultOf(route, field);
        switch (name) {
            case "token" -> {
                add(fields, "hold");
                required.add("hold");
            }
            case "owner_tag" -> {
                if (!fields.containsKey("hold")) {
                    add(fields, "owner");
                }
            }
            case "timeout" -> add(fields, name);
            default ->
                fields.put(name, field(field, byDefault == null ? "" : " Default over HTTP: " + byDefault + "."));
        }
        if (RequestReader.isRequired(field) || (name.equals("timeout") && byDefault == null)) {
            required.add(name);
        }
    }

    private void add(Map<String, Object> fields, String... names) {
        for (String name : names) {
            fields.put(name, map(added.get(name)));
        }
    }

    /** Returns the schema that the commands or the queries of a kind share. */
    private Object result(Route route) {
        String outer = route.outer().getName();
        String content = switch (outer) {
            case "open", "create" -> "opened";
            case "inspect" -> "inspection";
            case "election" -> route.isCommand() ? "lock" : outer;
            default -> outer;
        };
        FieldDescriptor typed =
                (route.isCommand() ? Reply.getDescriptor() : Answer.getDescriptor()).findFieldByName(content);
        Map<String, Object> fields = new LinkedHashMap<>();
        add(fields, "revision");
        if (route.isCommand()) {
            add(fields, "decided");
        }
        if (typed != null) {
            collect(typed.getMessageType(), fields);
        }
        if (fields.containsKey("hold_count")) {
            add(fields, "hold");
        }
        String name = typed == null ? "Reply" : typed.getMessageType().getName();
        schemas.put(name, object(fields, List.of("revision")));
        return reference("schemas", name);
    }

    private void collect(Descriptor message, Map<String, Object> fields) {
        for (FieldDescriptor field : message.getFields()) {
            if (JsonForm.isInlined(field)) {
                collect(field.getMessageType(), fields);
            } else if (!field.isMapField()) {
                fields.put(JsonForm.of(field).name(), field(field, ""));
            }
        }
    }

    private Map<String, Object> message(Descriptor type) {
        if (!schemas.containsKey(type.getName())) {
            Map<String, Object> fields = new LinkedHashMap<>();
            schemas.put(type.getName(), described(object(fields, List.of()), comments.of(type)));
            collect(type, fields);
        }
        return reference("schemas", type.getName());
    }

    private Map<String, Object> field(FieldDescriptor field, String note) {
        Map<String, Object> schema = switch (JsonForm.of(field).type()) {
            case VALUE -> reference("schemas", "Value");
            case MESSAGE -> message(field.getMessageType());
            case ENUM ->
                json(
                        "type",
                        "string",
                        "enum",
                        field.getEnumType().getValues().stream()
                                .map(Object::toString)
                                .toList());
            case FLAG -> json("type", "boolean");
            case REAL -> json("type", "number", "format", "double");
            case NUMBER -> json("type", "integer", "format", "int64");
            case TEXT -> json("type", "string");
            case BASE64 -> json("type", "string", "format", "byte");
            case DURATION -> json("type", "string", "example", "1.5s");
            case ID -> json("type", "string", "example", "17");
        };
        String text = comments.of(field) + note + (RequestReader.needsSession(field) ? " Needs a session." : "");
        return described(field.isRepeated() ? json("type", "array", "items", schema) : schema, text.strip());
    }

    private static Map<String, Object> described(Map<String, Object> schema, String text) {
        if (!text.isEmpty() && !schema.containsKey("$ref")) {
            schema.put("description", text);
        }
        return schema;
    }

    private static Map<String, Object> object(Map<String, Object> fields, List<String> required) {
        Map<String, Object> schema = json("type", "object", "properties", fields);
        if (!required.isEmpty()) {
            schema.put("required", required);
        }
        return schema;
    }

    private static Map<String, Object> content(Object media) {
        return json("application/json", media);
    }

    private static Map<String, Object> reference(String group, String name) {
        return json("$ref", "#/components/" + group + "/" + name);
    }

    /** Returns an ordered map of names and values in turn. */
    private static Map<String, Object> json(Object... pairs) {
        Map<String, Object> map = new LinkedHashMap<>();
        for (int i = 0; i < pairs.length; i += 2) {
            map.put((String) pairs[i], pairs[i + 1]);
        }
        return map;
    }

    @SuppressWarnings("unchecked")
    private static Map<String, Object> map(@Nullable Object json) {
        return (Map<String, Object>) Objects.requireNonNull(json);
    }
}
