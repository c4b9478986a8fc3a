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
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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

    private static RecordedRelease release;
    private static Set<String> schema;

    @BeforeAll
    static void unpack(@TempDir Path folder) throws IOException {
        release = RecordedRelease.unpack(RecordedRelease.name(1), folder);
        schema = release.schema();
    }

    @Test
    void lastSnapshot_opensWithTheRecordedHash() {
        assertThat(StateDigest.of(release.snapshot(release.index())).sha256()).isEqualTo(release.sha256());
    }

    @Test
    void log_replaysToTheRecordedRevisionsAndRows() throws IOException {
        List<LogEntry> entries = release.entries();
        List<Long> snapshots = release.snapshots();
        Store store = release.snapshot(0);
        try (Kernel kernel = new Kernel(store)) {
            for (RecordedStep step : release.steps()) {
                kernel.apply(
                        step.index(), RecordedRelease.TERM, entries.get((int) step.index() - 1), ApplyListener.NONE);

                assertThat(kernel.revision())
                        .as("revision after entry %d; ids and tokens are revisions", step.index())
                        .isEqualTo(step.revision());
                if (snapshots.contains(step.index())) {
                    assertThat(visibleRows(store))
                            .as("rows after entry %d", step.index())
                            .containsExactlyInAnyOrderEntriesOf(visibleRows(release.snapshot(step.index())));
                }
            }
        }
    }

    /** Returns the tables and fields of version 1 that users can see. */
    private static Map<String, Object> visibleRows(Store store) {
        Map<String, Object> rows = new TreeMap<>();
        View view = new SnapshotView(store);
        for (Table<?> table : Tables.all()) {
            if (schema.contains(StoredSchema.name(table)) && !GARBAGE_COLLECTION.contains(table)) {
                view.scan(table, table.key(), Integer.MAX_VALUE)
                        .forEach(row -> rows.put(table + " " + row.key(), visible(row.row())));
            }
        }
        return rows;
    }

    private static Object visible(Object content) {
        if (content instanceof List<?> all) {
            return all.stream().map(FirstVersionRecordingTest::visible).toList();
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
