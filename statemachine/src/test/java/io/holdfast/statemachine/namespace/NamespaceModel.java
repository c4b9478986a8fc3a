// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.namespace;

import static io.holdfast.statemachine.world.Violation.unless;

import com.google.protobuf.ByteString;
import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.NamespaceAttribute;
import io.holdfast.protocol.v1.NamespaceAttributes;
import io.holdfast.protocol.v1.NamespaceCommand;
import io.holdfast.protocol.v1.NamespaceContains;
import io.holdfast.protocol.v1.NamespaceGet;
import io.holdfast.protocol.v1.NamespacePage;
import io.holdfast.protocol.v1.NamespaceQuery;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.dict.CanonicalText;
import io.holdfast.statemachine.rows.NamespaceRow;
import io.holdfast.statemachine.store.View;
import io.holdfast.statemachine.world.Invariant;
import io.holdfast.statemachine.world.ObjectModel;
import io.holdfast.statemachine.world.Observation;
import io.holdfast.statemachine.world.SeededRandom;
import io.holdfast.statemachine.world.WorldModel;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Model of a namespace: a Java map, ordered by the bytes of the names. */
final class NamespaceModel extends ObjectModel {
    private final TreeMap<String, Value> attributes = new TreeMap<>(
            Comparator.comparing(ByteString::copyFromUtf8, ByteString.unsignedLexicographicalComparator()));

    private long contents;

    NamespaceModel(long id, Parameters parameters) {
        super(id, Kind.KIND_NAMESPACE, parameters);
        contents = id;
    }

    private static @Nullable RefusalCode refusal(String name) {
        if (name.isEmpty() || name.startsWith("_")) {
            return RefusalCode.INVALID_ARGUMENT;
        }
        return name.length() > 512 ? RefusalCode.TOO_LARGE : null;
    }

    private static List<Long> references(Value value) {
        if (value.hasReference()) {
            return List.of(value.getReference().getObject());
        }
        return value.getList().getElementsList().stream()
                .flatMap(element -> references(element).stream())
                .toList();
    }

    @Override
    public Object watched() {
        TreeMap<String, Value> values = new TreeMap<>();
        attributes.forEach((name, value) ->
                values.put(CanonicalText.text(Value.newBuilder().setText(name).build()), value));
        return values;
    }

    @Override
    public void apply(WorldModel world, Command command) {
        NamespaceCommand operation = command.getNamespace();
        switch (operation.getOperationCase()) {
            case SET ->
                set(world, operation.getSet().getName(), operation.getSet().getValue());
            case DELETE -> delete(world, operation.getDelete().getName());
            case OPERATION_NOT_SET -> world.refused(RefusalCode.UNSUPPORTED);
        }
    }

    private void set(WorldModel world, String name, Value value) {
        RefusalCode refusal = refusal(name);
        if (refusal == null && value.getKindCase() == Value.KindCase.KIND_NOT_SET) {
            refusal = RefusalCode.INVALID_ARGUMENT;
        }
        if (refusal != null) {
            world.refused(refusal);
            return;
        }
        for (long reference : references(value)) {
            if (!world.canBeReferredTo(reference)) {
                world.refusedAsMissing(reference);
                return;
            }
        }
        references(value).forEach(world::retain);
        Value before = attributes.put(name, value);
        if (before != null) {
            references(before).forEach(world::release);
        }
        world.acknowledged();
    }

    private void delete(WorldModel world, String name) {
        RefusalCode refusal = refusal(name);
        if (refusal != null) {
            world.refused(refusal);
            return;
        }
        Value before = attributes.remove(name);
        if (before != null) {
            references(before).forEach(world::release);
        }
        world.decided(before != null);
    }

    @Override
    public List<Long> references() {
        return attributes.values().stream()
                .flatMap(value -> references(value).stream())
                .toList();
    }

    @Override
    public void releaseContents(WorldModel world, View after) {
        destroy(world);
        NamespaceRow row = after.get(NamespaceTables.NAMESPACES, NamespaceTables.NAMESPACES.key(id));
        contents = row == null ? contents : row.getContents();
    }

    @Override
    public void destroy(WorldModel world) {
        if (!attributes.isEmpty()) {
            world.sweepLater(references());
        }
        attributes.clear();
    }

    @Override
    public void check(View view, WorldModel world) {
        NamespaceRow row = view.require(NamespaceTables.NAMESPACES, NamespaceTables.NAMESPACES.key(id));
        unless(row.getSize() == attributes.size(), Invariant.SEMANTICS, "namespace %s has size %s", id, row.getSize());
        List<NamespaceAttribute> stored = view
                .scan(
                        NamespaceTables.NAMESPACE_ATTRIBUTES,
                        NamespaceTables.NAMESPACE_ATTRIBUTES.key(row.getContents()),
                        Integer.MAX_VALUE)
                .stream()
                .map(attribute ->
                        attribute(attribute.key().text(1), attribute.row().getValue()))
                .toList();
        unless(
                stored.equals(first(attributes.size(), false)),
                Invariant.SEMANTICS,
                "namespace %s holds %s, not %s",
                id,
                stored,
                attributes);
    }

    @Override
    public void checkGone(View view) {
        boolean gone = view.get(NamespaceTables.NAMESPACES, NamespaceTables.NAMESPACES.key(id)) == null
                && view.scan(
                                NamespaceTables.NAMESPACE_ATTRIBUTES,
                                NamespaceTables.NAMESPACE_ATTRIBUTES.key(contents),
                                1)
                        .isEmpty();
        unless(gone, Invariant.NOTHING_LEFT, "namespace %s", id);
    }

    @Override
    public Query.Builder question(SeededRandom random) {
        NamespaceQuery.Builder query = NamespaceQuery.newBuilder().setObject(id);
        switch (random.below(3)) {
            case 0 -> query.setGet(NamespaceGet.newBuilder().setName(NamespaceGenerator.name(random)));
            case 1 -> query.setContains(NamespaceContains.newBuilder().setName(NamespaceGenerator.name(random)));
            default ->
                query.setPage(NamespacePage.newBuilder()
                        .setLimit(random.between(1, 9))
                        .setNamesOnly(random.oneIn(2)));
        }
        return Query.newBuilder().setNamespace(query);
    }

    @Override
    public void checkAnswer(Query query, Answer answer, WorldModel world) {
        unless(isRight(query.getNamespace(), answer), Invariant.SEMANTICS, "namespace %s: %s to %s", id, answer, query);
    }

    private boolean isRight(NamespaceQuery query, Answer answer) {
        return switch (query.getQuestionCase()) {
            case GET -> {
                String name = query.getGet().getName();
                Value held = attributes.get(name);
                yield refusal(name) != null
                        ? answer.getRefused().getCode() == refusal(name)
                        : answer.getNamespace().hasFound()
                                && (held == null
                                        ? !answer.getNamespace().getFound().hasValue()
                                        : answer.getNamespace()
                                                .getFound()
                                                .getValue()
                                                .equals(held));
            }
            case CONTAINS -> {
                String name = query.getContains().getName();
                yield refusal(name) != null
                        ? answer.getRefused().getCode() == refusal(name)
                        : answer.getNamespace().getContains() == attributes.containsKey(name);
            }
            case PAGE -> {
                NamespaceAttributes reported = answer.getNamespace().getAttributes();
                yield reported.getAttributesList()
                                .equals(first(
                                        query.getPage().getLimit(),
                                        query.getPage().getNamesOnly()))
                        && (reported.getNext().isEmpty()
                                || attributes.size() >= query.getPage().getLimit());
            }
            case QUESTION_NOT_SET -> false;
        };
    }

    private List<NamespaceAttribute> first(int limit, boolean namesOnly) {
        return attributes.entrySet().stream()
                .limit(limit)
                .map(entry -> namesOnly
                        ? NamespaceAttribute.newBuilder()
                                .setName(entry.getKey())
                                .build()
                        : attribute(entry.getKey(), entry.getValue()))
                .toList();
    }

    private static NamespaceAttribute attribute(String name, Value value) {
        return NamespaceAttribute.newBuilder().setName(name).setValue(value).build();
    }

    @Override
    public Observation observe(Query query, boolean ofRevision) {
        NamespaceQuery question = query.getNamespace();
        return question.hasGet()
                ? Observation.of(attributes.get(question.getGet().getName()))
                : Observation.of(attributes.containsKey(question.getContains().getName()));
    }
}
