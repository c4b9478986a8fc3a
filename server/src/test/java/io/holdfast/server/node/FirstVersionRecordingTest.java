// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.server.fixture.RecordedRelease;
import io.holdfast.server.fixture.RecordedStep;
import io.holdfast.server.fixture.StoredSchema;
import io.holdfast.statemachine.Kernel;
import io.holdfast.statemachine.Kinds;
import io.holdfast.statemachine.core.ApplyListener;
import io.holdfast.statemachine.log.LogEntry;
import io.holdfast.statemachine.store.SnapshotView;
import io.holdfast.statemachine.store.StateDigest;
import io.holdfast.statemachine.store.Store;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests the files of version 1, which has no backups. Later builds write fields for its entries that it does not have,
 * so a replay has another hash. These tests compare the rows instead.
 */
class FirstVersionRecordingTest {
    /** Progress of a garbage collection, which has one more phase from version 2 on. Users do not see it. */
    private static final List<Table<?>> GARBAGE_COLLECTION = List.of(Tables.GC, Tables.GC_MARKS, Tables.GC_PENDING);

    /** Text of a refusal for people, whose wording has changed. */
    private static final FieldDescriptor DETAIL =
            Refusal.getDescriptor().findFieldByNumber(Refusal.DETAIL_FIELD_NUMBER);

    @TempDir
    private Path folder;

    private Set<String> schema = Set.of();

    static Stream<String> recordings() throws IOException {
        return RecordedRelease.all().stream().filter(RecordedRelease::isOfFirstVersion);
    }

    @ParameterizedTest
    @MethodSource("recordings")
    void lastSnapshot_opensWithTheRecordedHash(String name) throws IOException {
        RecordedRelease release = RecordedRelease.unpack(name, folder);

        assertThat(StateDigest.of(release.snapshot(release.index())).sha256()).isEqualTo(release.sha256());
    }

    @ParameterizedTest
    @MethodSource("recordings")
    void log_replaysFromEachSnapshotToTheRecordedRevisionsAndRows(String name) throws IOException {
        RecordedRelease release = RecordedRelease.unpack(name, folder);
        schema = release.schema();
        List<LogEntry> entries = release.entries();
        List<RecordedStep> steps = release.steps();
        List<Store> replicas = new ArrayList<>(List.of(release.snapshot(0)));

        for (long index : release.snapshots()) {
            Store recorded = release.snapshot(index);
            for (Store replica : replicas) {
                replay(replica, entries, steps.subList(0, (int) index));
                assertThat(visibleRows(replica))
                        .as("rows of replica %d after entry %d", replicas.indexOf(replica), index)
                        .containsExactlyInAnyOrderEntriesOf(visibleRows(recorded));
            }
            replicas.add(recorded);
        }
    }

    private static void replay(Store store, List<LogEntry> entries, List<RecordedStep> steps) {
        try (Kernel kernel = new Kernel(store)) {
            for (int i = (int) kernel.appliedIndex(); i < steps.size(); i++) {
                kernel.apply(i + 1, RecordedRelease.TERM, entries.get(i), ApplyListener.NONE);
                assertThat(kernel.revision())
                        .as("revision after entry %d; ids and tokens are revisions", i + 1)
                        .isEqualTo(steps.get(i).revision());
            }
        }
    }

    /** Returns the tables and fields of version 1 that users can see. */
    private Map<String, Object> visibleRows(Store store) {
        Map<String, Object> rows = new TreeMap<>();
        View view = new SnapshotView(store);
        for (Table<?> table : Kinds.ALL.tables()) {
            if (schema.contains(StoredSchema.name(table)) && !GARBAGE_COLLECTION.contains(table)) {
                view.scan(table, table.key(), Integer.MAX_VALUE)
                        .forEach(row -> rows.put(table + " " + row.key(), visible(row.row())));
            }
        }
        return rows;
    }

    private Object visible(Object content) {
        if (content instanceof List<?> all) {
            return all.stream().map(this::visible).toList();
        }
        if (!(content instanceof Message message)) {
            return content;
        }
        Message.Builder kept = message.newBuilderForType();
        message.getAllFields().forEach((field, value) -> {
            if (schema.contains(StoredSchema.name(field)) && !field.equals(DETAIL)) {
                kept.setField(field, visible(value));
            }
        });
        return kept.build();
    }
}
