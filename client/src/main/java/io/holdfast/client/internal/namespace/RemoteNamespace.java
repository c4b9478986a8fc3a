// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.namespace;

import io.holdfast.client.internal.codec.CollectionCodecs;
import io.holdfast.client.internal.codec.ContentCodec;
import io.holdfast.client.internal.codec.DynamicCodec;
import io.holdfast.client.internal.codec.RoundTrip;
import io.holdfast.client.internal.codec.ValueCodec;
import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.command.ObjectRef;
import io.holdfast.client.internal.command.PageIterator;
import io.holdfast.client.internal.command.PagedRead;
import io.holdfast.client.internal.command.TypedCommand;
import io.holdfast.client.internal.command.TypedQuery;
import io.holdfast.client.internal.object.ContentWalk;
import io.holdfast.client.internal.object.ObjectOpener;
import io.holdfast.client.internal.object.RemoteObject;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.namespace.NamespaceInfo;
import io.holdfast.client.namespace.NamespaceSteps;
import io.holdfast.client.namespace.SharedNamespace;
import io.holdfast.client.object.Guard;
import io.holdfast.client.object.SharedObject;
import io.holdfast.protocol.v1.NamespaceAttribute;
import io.holdfast.protocol.v1.NamespaceAttributes;
import io.holdfast.protocol.v1.NamespaceFound;
import io.holdfast.protocol.v1.NamespaceParameters;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.Value;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A namespace of the cluster. */
public final class RemoteNamespace extends RemoteObject<NamespaceInfo> implements SharedNamespace {
    private final DynamicCodec codec;
    private final NamespaceRequests requests;

    RemoteNamespace(ObjectRef object, DynamicCodec codec, CommandExecutor executor) {
        super(object, executor, NamespaceKind.KIND);
        this.codec = codec;
        this.requests = new NamespaceRequests(object);
    }

    /** Opens or creates a namespace whose attributes are converted with this codec. */
    public static SharedNamespace open(ObjectOpener opener, DynamicCodec codec) {
        Parameters.Builder parameters = Parameters.newBuilder().setNamespace(NamespaceParameters.getDefaultInstance());
        return new RemoteNamespace(opener.open(parameters), codec, opener.executor());
    }

    @Override
    public @Nullable Object get(String name) {
        return executor.query(typedQuery(name, codec));
    }

    @Override
    public CompletableFuture<@Nullable Object> getAsync(String name) {
        return executor.queryAsync(typedQuery(name, codec));
    }

    @Override
    public <T> @Nullable T get(String name, Class<T> type) {
        return executor.query(typedQuery(name, nullable(type)));
    }

    @Override
    public <T> CompletableFuture<@Nullable T> getAsync(String name, Class<T> type) {
        return executor.queryAsync(typedQuery(name, nullable(type)));
    }

    private <T> ValueCodec<@Nullable T> nullable(Class<T> type) {
        return new CollectionCodecs.OfNullable<>(codec.typed(type));
    }

    /** Returns the value of an attribute, decoded with another codec. */
    <T extends @Nullable Object> T get(String name, ValueCodec<T> as) {
        return executor.query(typedQuery(name, as));
    }

    private <T extends @Nullable Object> TypedQuery<T> typedQuery(String name, ValueCodec<T> as) {
        return requests.get(name, found -> ContentCodec.exactly(as).decode(present(name, found)));
    }

    private Value present(String name, NamespaceFound found) {
        if (!found.hasValue()) {
            throw missing(name);
        }
        return found.getValue();
    }

    private NoSuchElementException missing(String name) {
        return new NoSuchElementException("The namespace " + object + " has no attribute '" + name + "'");
    }

    @Override
    public boolean contains(String name) {
        return executor.query(requests.contains(name));
    }

    @Override
    public CompletableFuture<Boolean> containsAsync(String name) {
        return executor.queryAsync(requests.contains(name));
    }

    @Override
    public void set(String name, @Nullable Object value) {
        set(name, value, codec);
    }

    @Override
    public CompletableFuture<@Nullable Void> setAsync(String name, @Nullable Object value) {
        return executor.executeAsync(requests.set(name, encoded(value, codec)));
    }

    /** Sets an attribute that is encoded with another codec. */
    <T extends @Nullable Object> void set(String name, T value, ValueCodec<T> as) {
        executor.execute(requests.set(name, encoded(value, as)));
    }

    private <T extends @Nullable Object> Value encoded(T value, ValueCodec<T> as) {
        return executor.limits().checkedValue(RoundTrip.encode(as, value));
    }

    @Override
    public void delete(String name) {
        executor.execute(deletion(name));
    }

    @Override
    public CompletableFuture<@Nullable Void> deleteAsync(String name) {
        return executor.executeAsync(deletion(name));
    }

    private TypedCommand<@Nullable Void> deletion(String name) {
        return requests.delete(name, deleted -> {
            if (!deleted) {
                throw missing(name);
            }
            return null;
        });
    }

    @Override
    public List<String> names() {
        return executor.reads().read(allNames());
    }

    @Override
    public CompletableFuture<List<String>> namesAsync() {
        return executor.reads().readAsync(allNames());
    }

    private PagedRead<NamespaceAttributes, List<String>> allNames() {
        return reading(true, attributes -> {
            List<String> names = new ArrayList<>();
            attributes.forEachRemaining(attribute -> names.add(attribute.getName()));
            return names;
        });
    }

    @Override
    public Map<String, @Nullable Object> asMap() {
        return executor.reads().read(all());
    }

    @Override
    public CompletableFuture<Map<String, @Nullable Object>> asMapAsync() {
        return executor.reads().readAsync(all());
    }

    private PagedRead<NamespaceAttributes, Map<String, @Nullable Object>> all() {
        return reading(false, attributes -> {
            Map<String, @Nullable Object> map = new LinkedHashMap<>();
            attributes.forEachRemaining(attribute ->
                    map.put(attribute.getName(), ContentCodec.exactly(codec).decode(attribute.getValue())));
            return map;
        });
    }

    private <R> PagedRead<NamespaceAttributes, R> reading(
            boolean namesOnly, Function<Iterator<NamespaceAttribute>, R> reader) {
        return new PagedRead<>(
                requests.page("", namesOnly),
                first -> first.getNext().isEmpty(),
                first -> reader.apply(first.getAttributesList().iterator()),
                cursor -> reader.apply(new PageIterator<>(
                        cursor.query(requests.page("", namesOnly)),
                        NamespaceAttributes::getAttributesList,
                        page -> page.getNext().isEmpty(),
                        page -> cursor.query(requests.page(page.getNext(), namesOnly)))));
    }

    @Override
    public <T> T as(Class<T> type) {
        return AttributeProxy.of(this, type, codec);
    }

    @Override
    public SharedNamespace guardedBy(LockHandle held) {
        return new RemoteNamespace(object, codec, executor.guardedBy(held));
    }

    @Override
    public SharedNamespace guardedBy(Guard guard) {
        return new RemoteNamespace(object, codec, executor.guarded(guard));
    }

    @Override
    public String toString() {
        return ContentWalk.text(object, this::print);
    }

    private String print() {
        return asMap().entrySet().stream()
                .map(attribute -> attribute.getKey() + "=" + textOf(attribute.getValue()))
                .collect(Collectors.joining(", ", "Namespace(", ")"));
    }

    private static String textOf(@Nullable Object value) {
        if (value instanceof SharedObject object) {
            return "#" + object.id();
        }
        return value instanceof String ? "'" + value + "'" : String.valueOf(value);
    }

    @Override
    public NamespaceSteps step() {
        return new RemoteNamespaceSteps(requests, codec, executor);
    }
}
