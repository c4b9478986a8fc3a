// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.dict;

import io.holdfast.protocol.Fingerprints;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.DictAnswer;
import io.holdfast.protocol.v1.DictEntries;
import io.holdfast.protocol.v1.DictFound;
import io.holdfast.protocol.v1.DictPage;
import io.holdfast.protocol.v1.DictQuery;
import io.holdfast.protocol.v1.DictRange;
import io.holdfast.protocol.v1.MapEntry;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.core.Conditions;
import io.holdfast.statemachine.core.QueryRefusals;
import io.holdfast.statemachine.core.ReadContext;
import io.holdfast.statemachine.rows.DictEntryRow;
import io.holdfast.statemachine.rows.DictOrderRow;
import io.holdfast.statemachine.rows.DictRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.View;
import io.holdfast.statemachine.values.ValueRules;
import io.holdfast.statemachine.values.ValueWeight;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Answers queries for dicts. */
public final class DictQueryHandler {
    /** Rows that are read at once while a page is filled. */
    private static final int CHUNK_ROWS = 100;
    /** Maximum number of entries of a page, even if the query allows more: each needs a read, which delays the log. */
    private static final int PAGE_ENTRIES = 1_000;

    private DictQueryHandler() {}

    static Answer.Builder answer(ReadContext context, DictRow dict, DictQuery query) {
        return switch (query.getQuestionCase()) {
            case GET -> get(context.view(), dict, query.getGet().getKey());
            case CONTAINS_KEY ->
                containsKey(context.view(), dict, query.getContainsKey().getKey());
            case SIZE -> answer(DictAnswer.newBuilder().setSize(dict.getSize()));
            case PAGE -> {
                Answer.Builder page = page(context.view(), dict, query.getPage());
                if (query.getPage().getLifetimes() && page.hasDict()) {
                    addLifetimes(context, dict, page.getDictBuilder().getEntriesBuilder());
                }
                yield page;
            }
            case RANGE -> range(context.view(), dict, query.getRange());
            case QUESTION_NOT_SET -> QueryRefusals.unsupported();
        };
    }

    private static Answer.Builder get(View view, DictRow dict, Value key) {
        Answer.Builder refusal = refusal(dict, key);
        if (refusal != null) {
            return refusal;
        }
        DictEntryRow entry = find(view, dict, key);
        DictFound.Builder found = DictFound.newBuilder().setRevision(entry == null ? 0 : entry.getRevision());
        return answer(DictAnswer.newBuilder().setFound(entry == null ? found : found.setValue(entry.getValue())));
    }

    static Answer.Builder containsKey(View view, DictRow dict, Value key) {
        Answer.Builder refusal = refusal(dict, key);
        return refusal != null ? refusal : answer(DictAnswer.newBuilder().setContains(find(view, dict, key) != null));
    }

    static Answer.Builder page(View view, DictRow dict, DictPage page) {
        if (page.getLimit() < 1 || page.getLimit() > Limits.PAGE_ROWS) {
            return invalidLimit(page.getLimit());
        }
        int max = Math.min(page.getLimit(), PAGE_ENTRIES);
        DictEntries.Builder entries = DictEntries.newBuilder();
        Key end = DictTables.DICT_ORDER.key(dict.getContents()).afterPrefix();
        long after = page.getAfter();
        long bytes = 0;
        while (entries.getEntriesCount() < max && bytes < Limits.PAGE_BYTES) {
            int wanted = Math.min(CHUNK_ROWS, max - entries.getEntriesCount());
            Key from = DictTables.DICT_ORDER.key(dict.getContents(), after).next();
            List<View.Row<DictOrderRow>> rows = view.scan(DictTables.DICT_ORDER, from, end, wanted, Limits.KEY_BYTES);
            for (View.Row<DictOrderRow> row : rows) {
                MapEntry entry = entry(view, dict, row.row().getKey());
                add(entries, entry);
                after = row.key().number(1);
                bytes += ValueWeight.read(entry.getKey()) + ValueWeight.read(entry.getValue());
                if (bytes >= Limits.PAGE_BYTES) {
                    break;
                }
            }
            if (rows.size() < wanted && bytes(rows) < Limits.KEY_BYTES) {
                after = bytes >= Limits.PAGE_BYTES ? after : 0;
                break;
            }
        }
        return answer(DictAnswer.newBuilder().setEntries(entries.setNext(after)));
    }

    private static void addLifetimes(ReadContext context, DictRow dict, DictEntries.Builder page) {
        for (MapEntry entry : page.getEntriesList()) {
            DictEntryRow row = context.view().require(DictTables.DICT_ENTRIES, DictKeys.entry(dict, entry.getKey()));
            page.addLifetimesBuilder()
                    .setTtlNanos(row.getDeadline() == 0 ? 0 : Math.max(1, row.getDeadline() - context.now()))
                    .setBound(row.getSession() != 0);
        }
    }

    private static Answer.Builder invalidLimit(int limit) {
        return QueryRefusals.malformed("a page must have 1 to " + Limits.PAGE_ROWS + " entries, not " + limit);
    }

    private static Answer.Builder range(View view, DictRow dict, DictRange range) {
        Answer.Builder refusal = refusal(dict, range);
        if (refusal != null) {
            return refusal;
        }
        int max = Math.min(range.getLimit(), PAGE_ENTRIES);
        DictEntries.Builder entries = DictEntries.newBuilder();
        long bytes = 0;
        Key last = null;
        while (true) { // reads one more entry, so that the client need not ask for an empty page
            int wanted = Math.min(CHUNK_ROWS, max - entries.getEntriesCount() + 1);
            List<View.Row<DictEntryRow>> rows = SortedKeys.next(view, dict, range, last, wanted);
            if (rows.isEmpty()) {
                return answer(DictAnswer.newBuilder().setEntries(entries));
            }
            for (View.Row<DictEntryRow> row : rows) {
                if (entries.getEntriesCount() == max || bytes >= Limits.PAGE_BYTES) {
                    return answer(DictAnswer.newBuilder().setEntries(entries.setNext(1)));
                }
                MapEntry entry = MapEntry.newBuilder()
                        .setKey(SortedKeys.keyOf(row))
                        .setValue(row.row().getValue())
                        .build();
                add(entries, entry);
                bytes += ValueWeight.read(entry.getKey()) + ValueWeight.read(entry.getValue());
                last = row.key();
            }
        }
    }

    private static Answer.@Nullable Builder refusal(DictRow dict, DictRange range) {
        if (!dict.getSorted()) {
            return Answer.newBuilder().setRefused(SortedKeys.notSorted());
        }
        int bytes = Math.max(range.getFrom().size(), range.getTo().size());
        if (bytes > Limits.KEY_BYTES) {
            return Answer.newBuilder()
                    .setRefused(Refusal.newBuilder()
                            .setCode(RefusalCode.TOO_LARGE)
                            .setBound("key-bytes")
                            .setDetail("A bound of the range has " + bytes + " bytes. It can have at most "
                                    + Limits.KEY_BYTES + "."));
        }
        return range.getLimit() < 1 || range.getLimit() > Limits.PAGE_ROWS ? invalidLimit(range.getLimit()) : null;
    }

    private static void add(DictEntries.Builder page, MapEntry entry) {
        Value value = entry.getValue();
        if (Fingerprints.isIn(value)) {
            page.putFingerprints(page.getEntriesCount(), value.getFingerprint())
                    .addEntries(entry.toBuilder().setValue(Fingerprints.without(value)));
        } else {
            page.addEntries(entry);
        }
    }

    private static long bytes(List<View.Row<DictOrderRow>> rows) {
        return rows.stream().mapToLong(row -> row.row().getSerializedSize()).sum();
    }

    private static MapEntry entry(View view, DictRow dict, Value key) {
        Key entry = DictKeys.entry(dict, key);
        return MapEntry.newBuilder()
                .setKey(key)
                .setValue(view.require(DictTables.DICT_ENTRIES, entry).getValue())
                .build();
    }

    /** Returns the row of a valid key; null if the dict has none. */
    public static @Nullable DictEntryRow find(View view, DictRow dict, Value key) {
        Value stored = DictKeys.stored(view, dict, key);
        return view.get(DictTables.DICT_ENTRIES, DictKeys.entry(dict, stored));
    }

    private static Answer.@Nullable Builder refusal(DictRow dict, Value key) {
        Refusal tooLarge = ValueRules.tooLarge(key);
        if (tooLarge != null) {
            return Answer.newBuilder().setRefused(tooLarge);
        }
        String problem = ValueRules.keyProblem(key);
        if (problem != null) {
            return QueryRefusals.malformed(problem);
        }
        Refusal wrongType = DictKeys.wrongType(dict, key);
        return wrongType == null ? null : Answer.newBuilder().setRefused(wrongType);
    }

    private static Answer.Builder answer(DictAnswer.Builder answer) {
        return Answer.newBuilder().setDict(answer);
    }

    /** Returns how a condition reads the answer; null if a transaction cannot contain the query. */
    public static Conditions.@Nullable Reading reading(DictQuery query) {
        return query.hasGet() || query.hasContainsKey() || query.hasSize() ? DictQueryHandler::observed : null;
    }

    private static @Nullable Value observed(Answer.Builder answer, boolean ofRevision) {
        DictAnswer dict = answer.getDict();
        if (!dict.hasFound()) {
            return dict.hasSize() ? Conditions.of(dict.getSize()) : Conditions.of(dict.getContains());
        }
        DictFound found = dict.getFound();
        if (!found.hasValue()) {
            return null;
        }
        return ofRevision ? Conditions.of(found.getRevision()) : found.getValue();
    }
}
