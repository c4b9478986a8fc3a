// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.dict;

import io.holdfast.client.internal.command.ObjectRef;
import io.holdfast.client.internal.command.PageIterator;
import io.holdfast.client.internal.command.TypedCommand;
import io.holdfast.client.internal.command.TypedQuery;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.DictBinding;
import io.holdfast.protocol.v1.DictClear;
import io.holdfast.protocol.v1.DictCommand;
import io.holdfast.protocol.v1.DictContainsKey;
import io.holdfast.protocol.v1.DictEntries;
import io.holdfast.protocol.v1.DictGet;
import io.holdfast.protocol.v1.DictPage;
import io.holdfast.protocol.v1.DictPopItem;
import io.holdfast.protocol.v1.DictPut;
import io.holdfast.protocol.v1.DictPutIfAbsent;
import io.holdfast.protocol.v1.DictQuery;
import io.holdfast.protocol.v1.DictRemove;
import io.holdfast.protocol.v1.DictReplace;
import io.holdfast.protocol.v1.DictReply;
import io.holdfast.protocol.v1.DictSize;
import io.holdfast.protocol.v1.DictUpdate;
import io.holdfast.protocol.v1.MapEntry;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.Value;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Creates the commands and queries of a dict.
 *
 * @param ttlNanos the time to live of written entries; 0 if they do not expire
 * @param binding the binding of written entries; null if they outlive the session
 * @param bounds the keys that pages have; null if the dict is not sorted
 */
record DictRequests(
        ObjectRef object,
        long ttlNanos,
        @Nullable DictBinding binding,
        @Nullable KeyBounds bounds) {

    DictRequests(ObjectRef object, @Nullable KeyBounds bounds) {
        this(object, 0, null, bounds);
    }

    DictRequests expiringAfter(long nanos) {
        return new DictRequests(object, nanos, binding, bounds);
    }

    DictRequests boundToSession(long tag) {
        return new DictRequests(
                object, ttlNanos, DictBinding.newBuilder().setTag(tag).build(), bounds);
    }

    DictRequests within(KeyBounds keys) {
        return new DictRequests(object, ttlNanos, binding, keys);
    }

    <T extends @Nullable Object> TypedCommand<T> put(Value key, Value value, Function<DictReply, T> reader) {
        DictPut.Builder put = DictPut.newBuilder().setKey(key).setValue(value);
        if (ttlNanos != 0) {
            put.setTtlNanos(ttlNanos);
        }
        return operation(write().setPut(put), reader);
    }

    <T extends @Nullable Object> TypedCommand<T> putIfAbsent(Value key, Value value, Function<DictReply, T> reader) {
        DictPutIfAbsent.Builder put = DictPutIfAbsent.newBuilder().setKey(key).setValue(value);
        if (ttlNanos != 0) {
            put.setTtlNanos(ttlNanos);
        }
        return operation(write().setPutIfAbsent(put), reader);
    }

    TypedCommand<@Nullable Void> update(List<MapEntry> entries) {
        DictUpdate.Builder update = DictUpdate.newBuilder().addAllEntries(entries);
        if (ttlNanos != 0) {
            update.setTtlNanos(ttlNanos);
        }
        return operation(write().setUpdate(update), reply -> null);
    }

    <T extends @Nullable Object> TypedCommand<T> popItem(Function<DictReply, T> reader) {
        return operation(DictCommand.newBuilder().setPopItem(DictPopItem.getDefaultInstance()), reader);
    }

    <T extends @Nullable Object> TypedCommand<T> popFirst(Function<DictReply, T> reader) {
        return operation(
                DictCommand.newBuilder().setPopItem(DictPopItem.newBuilder().setFirst(true)), reader);
    }

    /** Removes an entry if it still has the binding of these requests. */
    TypedCommand<@Nullable Void> removeIfBound(Value key) {
        DictRemove.Builder remove = DictRemove.newBuilder().setKey(key).setIfBound(Objects.requireNonNull(binding));
        return operation(DictCommand.newBuilder().setRemove(remove), reply -> null);
    }

    <T extends @Nullable Object> TypedCommand<T> remove(
            Value key, @Nullable Value expected, Function<DictReply, T> reader) {
        DictRemove.Builder remove = DictRemove.newBuilder().setKey(key);
        if (expected != null) {
            remove.setExpected(expected);
        }
        return operation(DictCommand.newBuilder().setRemove(remove), reader);
    }

    <T extends @Nullable Object> TypedCommand<T> replace(
            Value key, @Nullable Value expected, Value value, Function<DictReply, T> reader) {
        DictReplace.Builder replace = DictReplace.newBuilder().setKey(key).setValue(value);
        if (expected != null) {
            replace.setExpected(expected);
        }
        if (ttlNanos != 0) {
            replace.setTtlNanos(ttlNanos);
        }
        return operation(write().setReplace(replace), reader);
    }

    /** Returns the command that replaces a value that was read, or removes it if {@code after} is null. */
    TypedCommand<Boolean> change(Value key, Value before, @Nullable Value after, boolean exact) {
        TypedCommand<Boolean> change;
        if (after == null) {
            change = remove(key, before, DictReply::getDone);
            change.command().getDictBuilder().getRemoveBuilder().setExact(exact);
        } else {
            change = replace(key, before, after, DictReply::getDone);
            change.command().getDictBuilder().getReplaceBuilder().setExact(exact);
        }
        return change;
    }

    /** Reads the first page, and iterates over all entries. {@code asker} queries the cluster or a cursor. */
    PageIterator<DictEntries, MapEntry> entries(Function<TypedQuery<DictEntries>, DictEntries> asker, int firstPage) {
        return new PageIterator<>(
                asker.apply(page(null, firstPage)),
                DictEntries::getEntriesList,
                page -> page.getNext() == 0,
                last -> asker.apply(page(last, PageIterator.PAGE)));
    }

    TypedCommand<@Nullable Void> clear() {
        return operation(DictCommand.newBuilder().setClear(DictClear.getDefaultInstance()), reply -> null);
    }

    <T extends @Nullable Object> TypedQuery<T> get(Value key, Function<@Nullable Value, T> reader) {
        return new TypedQuery<>(
                query(DictQuery.newBuilder().setGet(DictGet.newBuilder().setKey(key))),
                answer -> reader.apply(
                        answer.getDict().getFound().hasValue()
                                ? answer.getDict().getFound().getValue()
                                : null));
    }

    TypedQuery<Boolean> containsKey(Value key) {
        return new TypedQuery<>(
                query(DictQuery.newBuilder()
                        .setContainsKey(DictContainsKey.newBuilder().setKey(key))),
                answer -> answer.getDict().getContains());
    }

    TypedQuery<Long> size() {
        return new TypedQuery<>(
                query(DictQuery.newBuilder().setSize(DictSize.getDefaultInstance())),
                answer -> answer.getDict().getSize());
    }

    /** Reads the first page, or the one after a page that is not the last, in the order of the dict. */
    TypedQuery<DictEntries> page(@Nullable DictEntries previous, int limit) {
        DictQuery.Builder query = DictQuery.newBuilder();
        if (bounds == null) {
            query.setPage(DictPage.newBuilder()
                    .setAfter(previous == null ? 0 : previous.getNext())
                    .setLimit(limit));
        } else if (previous == null) {
            query.setRange(bounds.query(limit));
        } else {
            Value last = previous.getEntries(previous.getEntriesCount() - 1).getKey();
            query.setRange(bounds.after(last.getTextBytes()).query(limit));
        }
        return new TypedQuery<>(
                query(query), answer -> withFingerprints(answer.getDict().getEntries()));
    }

    /** Returns the page with its fingerprints in their values. */
    private static DictEntries withFingerprints(DictEntries page) {
        if (page.getFingerprintsCount() == 0) {
            return page;
        }
        DictEntries.Builder joined = page.toBuilder();
        page.getFingerprintsMap()
                .forEach((index, fingerprint) ->
                        joined.getEntriesBuilder(index).getValueBuilder().setFingerprint(fingerprint));
        return joined.build();
    }

    private DictCommand.Builder write() {
        return binding == null
                ? DictCommand.newBuilder()
                : DictCommand.newBuilder().setBinding(binding);
    }

    private <T extends @Nullable Object> TypedCommand<T> operation(
            DictCommand.Builder command, Function<DictReply, T> reader) {
        return new TypedCommand<>(
                Command.newBuilder().setDict(command.setObject(object.id())), reply -> reader.apply(reply.getDict()));
    }

    private Query.Builder query(DictQuery.Builder query) {
        return Query.newBuilder().setDict(query.setObject(object.id()));
    }
}
