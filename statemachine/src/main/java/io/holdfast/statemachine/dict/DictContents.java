// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.dict;

import com.google.protobuf.ByteString;
import io.holdfast.protocol.Batch;
import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.ContentEntry;
import io.holdfast.protocol.v1.DictEntries;
import io.holdfast.protocol.v1.DictPage;
import io.holdfast.protocol.v1.DictPut;
import io.holdfast.protocol.v1.DictUpdate;
import io.holdfast.protocol.v1.MapEntry;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.contents.ContentAdapter;
import io.holdfast.statemachine.values.ValueRules;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;

/** The entries of a dict. */
public final class DictContents extends ContentAdapter {
    public DictContents(Source source) {
        super(source, Shape.MAP, Batch.KEYS);
    }

    @Override
    public Page page(String after, int limit) {
        var page = DictPage.newBuilder().setAfter(position(after)).setLimit(limit);
        Answer answer = ask(query -> query.getDictBuilder().setObject(id).setPage(page.setLifetimes(true)));
        DictEntries found = answer.getDict().getEntries();
        require(found.getLifetimesCount() == found.getEntriesCount(), "the leader cannot report TTLs; upgrade it");
        return new Page(IntStream.range(0, found.getEntriesCount()).mapToObj(i -> entry(found, i)), found.getNext());
    }

    @Override
    public Optional<Entry> find(Value key) {
        var found = ask(query -> get(query, key)).getDict().getFound();
        return found.hasValue() ? Optional.of(withRow(new Entry(key, found.getValue(), 0))) : Optional.empty();
    }

    @Override
    public void get(Query.Builder query, Value key) {
        query.getDictBuilder().setObject(id).getGetBuilder().setKey(key);
    }

    @Override
    public void put(Command.Builder command, Value key, Value value, long nanos) {
        var put = DictPut.newBuilder().setKey(key).setValue(value);
        command.getDictBuilder().setObject(id).setPut(nanos == 0 ? put : put.setTtlNanos(nanos));
    }

    @Override
    public void remove(Command.Builder command, Value key) {
        command.getDictBuilder().setObject(id).getRemoveBuilder().setKey(key);
    }

    @Override
    public void clear(Command.Builder command) {
        command.getDictBuilder().setObject(id).getClearBuilder();
    }

    @Override
    public List<String> options() {
        return List.of("ttl");
    }

    @Override
    public void check(Entry entry) {
        boolean isSorted = source.object().getParameters().getDict().getSorted();
        require(entry.key().hasText() || !isSorted, "a key of a sorted dict must be a text");
    }

    @Override
    public long usage(Entry entry) {
        boolean isSorted = source.object().getParameters().getDict().getSorted();
        int key = isSorted ? entry.key().getTextBytes().size() : ValueRules.keyBytes(entry.key()).length;
        return key + super.usage(entry);
    }

    @Override
    public void load(Command.Builder command, List<MapEntry> entries, long nanos, boolean isNew) {
        var update = DictUpdate.newBuilder().addAllEntries(entries);
        command.getDictBuilder().setObject(id).setUpdate(nanos == 0 ? update : update.setTtlNanos(nanos));
    }

    private Entry entry(DictEntries page, int i) {
        Value.Builder value = page.getEntries(i).getValue().toBuilder();
        value.setFingerprint(page.getFingerprintsOrDefault(i, ByteString.EMPTY));
        var facts = ContentEntry.newBuilder().setLeftNanos(page.getLifetimes(i).getTtlNanos());
        facts.setSession(page.getLifetimes(i).getBound() ? -1 : 0); // only the row has the id
        return withRow(new Entry(page.getEntries(i).getKey(), value.build(), facts.build(), 0));
    }

    /** Adds the facts that no query reports, if the source has rows. */
    private Entry withRow(Entry entry) {
        var rows = source.rows();
        if (rows == null) {
            return entry;
        }
        var dict = rows.view().require(DictTables.DICTS, DictTables.DICTS.key(id));
        var row = Objects.requireNonNull(DictQueryHandler.find(rows.view(), dict, entry.key()));
        var facts = ContentEntry.newBuilder().setSession(row.getSession());
        if (row.getDeadline() != 0) {
            facts.setLeftNanos(Math.max(1, row.getDeadline() - rows.now()));
        }
        return new Entry(entry.key(), row.getValue(), facts.build(), row.getRevision());
    }
}
