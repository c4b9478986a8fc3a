// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.object;

import io.holdfast.client.inspect.ObjectEntry;
import io.holdfast.client.inspect.ObjectIdentity;
import io.holdfast.client.inspect.ObjectInfo;
import io.holdfast.client.inspect.ObjectKind;
import io.holdfast.client.inspect.WaiterList;
import io.holdfast.client.internal.command.TypedQuery;
import io.holdfast.client.internal.session.Owners;
import io.holdfast.protocol.v1.InspectQuery;
import io.holdfast.protocol.v1.Inspection;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.NamesQuery;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.WaitersInspection;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Queries for the state of objects and for the list of names. */
public final class Inspections {
    private static final int PAGE = 1_000;
    private static final String KIND_PREFIX = "KIND_";

    private static final Map<Kind, ObjectKind> KINDS = new EnumMap<>(Kind.class);

    static {
        for (ObjectKind kind : ObjectKind.values()) {
            if (kind != ObjectKind.UNKNOWN) {
                KINDS.put(Kind.valueOf(KIND_PREFIX + kind.name()), kind);
            }
        }
    }

    private Inspections() {}

    /**
     * A page of the list of names.
     *
     * @param objects the entries of the page
     * @param next the argument for the next page; empty if this is the last one
     */
    public record Page(List<ObjectEntry> objects, String next) {}

    /** Returns the query for the state of an object whose kind is known. */
    public static <I extends ObjectInfo> TypedQuery<I> of(long id, KindDescriptor<I> kind) {
        return of(id, "", kind);
    }

    /** Returns the query for the state of one key of a lock table; of the whole object if the key is empty. */
    public static <I extends ObjectInfo> TypedQuery<I> of(long id, String key, KindDescriptor<I> kind) {
        return new TypedQuery<>(inspect(InspectQuery.newBuilder().setObject(id).setKey(key)), answer -> {
            Inspection inspection = answer.getInspection();
            return kind.info(identity(inspection), inspection);
        });
    }

    /** Returns the query for the state of an object of any kind. */
    public static TypedQuery<Inspection> byId(long id) {
        return new TypedQuery<>(inspect(InspectQuery.newBuilder().setObject(id)), answer -> answer.getInspection());
    }

    /** Returns the query for the state of the object with this name. */
    public static TypedQuery<Inspection> byName(String name) {
        return new TypedQuery<>(inspect(InspectQuery.newBuilder().setName(name)), answer -> answer.getInspection());
    }

    private static Query.Builder inspect(InspectQuery.Builder inspect) {
        return Query.newBuilder().setInspect(inspect);
    }

    /**
     * Returns the query for a page of the names that begin with a prefix.
     *
     * @param after {@link Page#next} of the previous page; empty for the first page
     */
    public static TypedQuery<Page> page(String prefix, String after) {
        return new TypedQuery<>(
                Query.newBuilder()
                        .setNames(NamesQuery.newBuilder()
                                .setPrefix(prefix)
                                .setAfter(after)
                                .setLimit(PAGE)),
                answer -> new Page(
                        answer.getNames().getObjectsList().stream()
                                .map(each -> new ObjectEntry(each.getName(), each.getObject(), kindOf(each.getKind())))
                                .toList(),
                        answer.getNames().getNext()));
    }

    /** Returns the identity of an inspected object. */
    public static ObjectIdentity identity(Inspection inspection) {
        return new ObjectIdentity(
                inspection.getObject(), inspection.getName(), kindOf(inspection.getKind()), inspection.getCreated());
    }

    /** Converts a list of waiters from its protobuf form. */
    public static WaiterList waiters(WaitersInspection waiters) {
        return new WaiterList(
                waiters.getTotal(),
                waiters.getFirstList().stream()
                        .map(each -> new WaiterList.Waiter(
                                Owners.of(each.getOwner()),
                                each.getSequence(),
                                Duration.ofNanos(each.getWaitedNanos()),
                                each.getPermits()))
                        .toList());
    }

    /** Converts a kind from its protobuf form. */
    public static ObjectKind kindOf(Kind kind) {
        return KINDS.getOrDefault(kind, ObjectKind.UNKNOWN);
    }
}
