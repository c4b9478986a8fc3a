// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.world;

import static io.holdfast.statemachine.world.Violation.unless;

import com.google.protobuf.Message;
import io.holdfast.statemachine.core.ApplyResult;
import io.holdfast.statemachine.core.ObjectChange;
import io.holdfast.statemachine.rows.ObjectRow;
import io.holdfast.statemachine.store.Store;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares the objects that an entry reports as changed with the rows that it has written to the store. */
final class ChangesCheck {
    /** Field of a head row with the number under which the object keeps rows of other tables. */
    private static final String CONTENTS = "contents";

    /** Tables whose number is in another field. */
    private static final Map<Integer, String> OWN_FIELDS = Map.of(
            RecordingStore.prefix(Tables.QUEUE_DELIVERIES),
            "deliveries",
            RecordingStore.prefix(Tables.BARRIER_ROUNDS),
            "rounds");

    /** Tables of the core whose keys may begin with such a number by chance. */
    private static final List<Integer> OF_NO_OBJECT = Stream.of(
                    Tables.TIMERS,
                    Tables.SWEEPS,
                    Tables.GC_MARKS,
                    Tables.GC_PENDING,
                    Tables.BACKLOG,
                    Tables.SERVED,
                    Tables.CHARGES,
                    Tables.OUTCOME_USAGE,
                    Tables.USAGE_GROUPS)
            .map(RecordingStore::prefix)
            .toList();

    private record Part(String field, long number) {}

    private final Set<Long> existing = new TreeSet<>();

    private final Map<Part, Long> owners = new HashMap<>();

    /** Objects with rows that the entry has written, each with whether a row differs. */
    private final Map<Long, Boolean> written = new TreeMap<>();

    /** Notes a row that is about to be written to the store. */
    void note(Store.Change change, Store store) {
        int table = change.key()[0];
        if (change.key().length <= Long.BYTES || OF_NO_OBJECT.contains(table)) {
            return;
        }
        Long number = RecordingStore.number(change, 0);
        Long object = RecordingStore.OBJECT_TABLES.contains(table)
                ? number
                : owners.get(new Part(OWN_FIELDS.getOrDefault(table, CONTENTS), number));
        if (object != null) {
            written.merge(object, !Arrays.equals(store.get(change.key()), change.value()), Boolean::logicalOr);
        }
    }

    /** Checks the result of the entry whose rows were noted since the last call. */
    void check(ApplyResult applied, View after) {
        Map<Long, List<ObjectChange.Type>> named = new TreeMap<>();
        for (ObjectChange change : applied.changes()) {
            named.computeIfAbsent(change.object().value(), id -> new ArrayList<>())
                    .add(change.type());
        }
        unless(
                written.keySet().containsAll(named.keySet()),
                Invariant.CHANGES,
                "%s are named, %s written",
                named,
                written);
        written.forEach((id, differs) -> {
            ObjectRow row = after.get(Tables.OBJECTS, Tables.OBJECTS.key(id));
            List<ObjectChange.Type> types = named.getOrDefault(id, List.of());
            boolean existed = row == null ? existing.remove(id) : !existing.add(id);
            List<ObjectChange.Type> right = expected(existed, row != null, differs, types);
            unless(types.equals(right), Invariant.CHANGES, "object %s is named as %s, not %s", id, types, right);
            if (differs) {
                updateOwners(id, row, after);
            }
        });
        written.clear();
    }

    private static List<ObjectChange.Type> expected(
            boolean existed, boolean exists, boolean differs, List<ObjectChange.Type> named) {
        if (!existed && !exists && named.isEmpty()) {
            return named; // rows that a deleted object has left behind
        }
        List<ObjectChange.Type> right = new ArrayList<>();
        if (!existed) {
            right.add(ObjectChange.Type.CREATED);
        }
        if ((existed && exists && differs) || named.contains(ObjectChange.Type.WRITTEN)) {
            right.add(ObjectChange.Type.WRITTEN);
        }
        if (!exists) {
            right.add(ObjectChange.Type.DELETED);
        }
        return right;
    }

    private void updateOwners(Long id, @Nullable ObjectRow object, View after) {
        owners.values().removeIf(id::equals);
        if (object == null) {
            return;
        }
        for (Table<?> table : KindGenerators.of(object.getKind()).objectTables()) {
            if (after.get(table, table.key(id)) instanceof Message head) {
                Stream.concat(Stream.of(CONTENTS), OWN_FIELDS.values().stream())
                        .map(head.getDescriptorForType()::findFieldByName)
                        .filter(Objects::nonNull)
                        .forEach(field -> owners.put(new Part(field.getName(), (Long) head.getField(field)), id));
            }
        }
    }
}
