// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.dict;

import static io.holdfast.statemachine.world.Violation.unless;

import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.DictBinding;
import io.holdfast.protocol.v1.DictCommand;
import io.holdfast.protocol.v1.DictContainsKey;
import io.holdfast.protocol.v1.DictGet;
import io.holdfast.protocol.v1.DictPage;
import io.holdfast.protocol.v1.DictPut;
import io.holdfast.protocol.v1.DictPutIfAbsent;
import io.holdfast.protocol.v1.DictQuery;
import io.holdfast.protocol.v1.DictRemove;
import io.holdfast.protocol.v1.DictReplace;
import io.holdfast.protocol.v1.DictReply;
import io.holdfast.protocol.v1.DictSize;
import io.holdfast.protocol.v1.DictUpdate;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.MapEntry;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.rows.DictOrderRow;
import io.holdfast.statemachine.rows.DictRow;
import io.holdfast.statemachine.store.View;
import io.holdfast.statemachine.world.CommonReplies;
import io.holdfast.statemachine.world.Invariant;
import io.holdfast.statemachine.world.ObjectModel;
import io.holdfast.statemachine.world.Observation;
import io.holdfast.statemachine.world.SeededRandom;
import io.holdfast.statemachine.world.WorldModel;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Model of a dict: a Java map in insertion order, by the texts of the keys. */
final class DictModel extends ObjectModel {
    private final Map<String, MapEntry> entries = new LinkedHashMap<>();
    /** Deadlines by the texts of the keys. */
    private final Map<String, Long> deadlines = new TreeMap<>();
    /** Time of the timer, which is the first deadline since the timer fired last; null if it is not armed. */
    private @Nullable Long alarm;
    /** References that the command removes, to be released at its end. */
    private final List<Long> left = new ArrayList<>();

    private final BindingModel bindings = new BindingModel(id);
    /** Positions in the order of insertion, by the texts of the keys. */
    private final Map<String, Long> orders = new TreeMap<>();
    /** Binding that the current command gives its entries; null for none. */
    private @Nullable DictBinding binding;

    private long lastOrder;
    /** Revisions of the last writes by the texts of the keys; 0 until the command has its reply. */
    private final Map<String, Long> revisions = new TreeMap<>();

    private long contents;

    DictModel(long id, Parameters parameters) {
        super(id, Kind.KIND_DICT, parameters);
        contents = id;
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
        Map<String, Value> values = new TreeMap<>();
        entries.forEach((key, entry) -> values.put(key, entry.getValue()));
        return values;
    }

    @Override
    public void apply(WorldModel world, Command command) {
        DictCommand operation = command.getDict();
        binding = operation.hasBinding() ? operation.getBinding() : null;
        switch (operation.getOperationCase()) {
            case PUT -> {
                DictPut put = operation.getPut();
                put(world, put.getKey(), put.getValue(), put.hasTtlNanos() ? put.getTtlNanos() : null, true);
            }
            case PUT_IF_ABSENT -> {
                DictPutIfAbsent put = operation.getPutIfAbsent();
                put(world, put.getKey(), put.getValue(), put.hasTtlNanos() ? put.getTtlNanos() : null, false);
            }
            case REMOVE -> remove(world, operation.getRemove());
            case REPLACE -> replace(world, operation.getReplace());
            case CLEAR -> clear(world);
            case POP_ITEM -> popItem(world, operation.getPopItem().getFirst());
            case UPDATE -> update(world, operation.getUpdate());
            case OPERATION_NOT_SET -> world.refused(RefusalCode.UNSUPPORTED);
        }
        revisions.replaceAll((key, revision) -> revision == 0 ? world.lastRevision() : revision);
    }

    /** Returns a command that removes a bound entry if it belongs to its sender; null if no entry is bound. */
    Command.@Nullable Builder unbinding(SeededRandom random) {
        List<String> bound = entries.keySet().stream()
                .filter(key -> bindings.tagOf(key) != null)
                .toList();
        if (bound.isEmpty()) {
            return null;
        }
        String key = random.pick(bound);
        return DictDsl.bound(DictDsl.remove(new ObjectId(id), entries.get(key).getKey()), bindings.tagOf(key));
    }

    boolean isSorted() {
        return parameters.getDict().getSorted();
    }

    private boolean hasWrongType(Value key) {
        return isSorted() && !key.hasText() && !CanonicalText.isBadKey(key);
    }

    private boolean isRefused(WorldModel world, Value key, @Nullable Value value, @Nullable Long ttl) {
        if (hasWrongType(key)) {
            world.refused(RefusalCode.WRONG_TYPE);
            return true;
        }
        boolean noTime = ttl != null && ttl == 0;
        if (CanonicalText.isBadKey(key)
                || noTime
                || (value != null && value.getKindCase() == Value.KindCase.KIND_NOT_SET)) {
            world.refused(RefusalCode.INVALID_ARGUMENT);
            return true;
        }
        if (value == null) {
            return false;
        }
        for (long reference : references(value)) {
            if (!world.canBeReferredTo(reference)) {
                world.refusedAsMissing(reference);
                return true;
            }
        }
        return false;
    }

    private void put(WorldModel world, Value key, Value value, @Nullable Long ttl, boolean overwrite) {
        if (isRefused(world, key, value, ttl)) {
            return;
        }
        MapEntry before = entries.get(CanonicalText.text(key));
        boolean done = before == null || overwrite;
        if (done) {
            write(world, key, value, ttl);
        }
        releaseContents(world);
        tell(world, before, done);
    }

    private void replace(WorldModel world, DictReplace command) {
        Value key = command.getKey();
        Long ttl = command.hasTtlNanos() ? (Long) command.getTtlNanos() : null;
        if (isRefused(world, key, command.getValue(), ttl)) {
            return;
        }
        MapEntry before = entries.get(CanonicalText.text(key));
        boolean done = before != null
                && (!command.hasExpected()
                        || CanonicalText.text(command.getExpected()).equals(CanonicalText.text(before.getValue())));
        if (done) {
            write(world, key, command.getValue(), ttl);
        }
        releaseContents(world);
        tell(world, before, done);
    }

    private void write(WorldModel world, Value key, Value value, @Nullable Long ttl) {
        references(value).forEach(world::retain);
        revisions.put(CanonicalText.text(key), 0L);
        MapEntry before = entries.get(CanonicalText.text(key));
        entries.put(
                CanonicalText.text(key),
                MapEntry.newBuilder()
                        .setKey(before == null ? key : before.getKey())
                        .setValue(value)
                        .build());
        if (before != null) {
            left.addAll(references(before.getValue()));
        } else {
            orders.put(CanonicalText.text(key), ++lastOrder);
        }
        bindings.set(world, CanonicalText.text(key), binding);
        deadlines.remove(CanonicalText.text(key));
        if (ttl != null) {
            long most = Long.MAX_VALUE - 1;
            long deadline = ttl < 0 || ttl > most - world.now() ? most : world.now() + ttl;
            deadlines.put(CanonicalText.text(key), deadline);
            if (alarm == null || deadline < alarm) {
                arm(world, deadline);
            }
        }
    }

    private void arm(WorldModel world, @Nullable Long deadline) {
        if (alarm != null) {
            world.disarm(alarm, this);
        }
        alarm = deadline;
        if (deadline != null) {
            world.arm(deadline, this);
        }
    }

    /** Removes expired entries, in the order of their deadlines and then of their insertion. */
    @Override
    public void onTimer(WorldModel world) {
        alarm = null;
        List<String> due = entries.keySet().stream()
                .filter(key -> deadlines.getOrDefault(key, Long.MAX_VALUE) <= world.now())
                .sorted(Comparator.comparing(deadlines::get))
                .toList();
        Long left = world.dictSize(id); // null if the released references deleted the dict itself
        int gone = left == null ? due.size() : (int) Math.max(0, entries.size() - left);
        unless(
                gone <= due.size() && (gone > 0 || due.isEmpty()),
                Invariant.TIMERS,
                "%s entries of dict %s have expired, but these deadlines have passed: %s",
                gone,
                id,
                due);
        due.subList(0, gone).forEach(key -> drop(world, key));
        Long next = deadlines.values().stream().min(Comparator.naturalOrder()).orElse(null);
        arm(world, next == null ? null : Math.max(next, world.now() + 1));
        releaseContents(world);
    }

    @Override
    public void sessionEnds(WorldModel world, long session, boolean expired) {
        bindings.ended(session);
        dropBound(world, session, key -> true);
    }

    @Override
    public void sessionEndsPartly(WorldModel world, long session, Predicate<Long> isBack) {
        dropBound(world, session, key -> !world.remains(DictTables.DICT_ORDER.key(contents, orders.get(key))));
    }

    private void dropBound(WorldModel world, long session, Predicate<String> isGone) {
        entries.keySet().stream()
                .filter(key -> bindings.endsWith(key, session))
                .takeWhile(isGone)
                .toList()
                .forEach(key -> drop(world, key));
        releaseContents(world);
    }

    private void drop(WorldModel world, String key) {
        bindings.set(world, key, null);
        left.addAll(references(entries.remove(key).getValue()));
        deadlines.remove(key);
    }

    private void releaseContents(WorldModel world) {
        List.copyOf(left).forEach(world::release);
        left.clear();
    }

    private void remove(WorldModel world, DictRemove command) {
        Value key = command.getKey();
        Value expected = command.hasExpected() ? command.getExpected() : null;
        if (isRefused(world, key, null, null)) {
            return;
        }
        boolean isHidden =
                command.hasIfBound() && !bindings.has(CanonicalText.text(key), world.session(), command.getIfBound());
        MapEntry before = isHidden ? null : entries.get(CanonicalText.text(key));
        boolean done = before != null
                && (expected == null || CanonicalText.text(expected).equals(CanonicalText.text(before.getValue())));
        if (done) {
            drop(world, CanonicalText.text(key));
        }
        releaseContents(world);
        tell(world, before, done);
    }

    private void popItem(WorldModel world, boolean isFirst) {
        if (isFirst && !isSorted()) {
            world.refused(RefusalCode.OBJECT_MISMATCH);
            return;
        }
        if (entries.isEmpty()) {
            tell(world, null, false);
            return;
        }
        List<MapEntry> all = new ArrayList<>(entries.values());
        if (isSorted()) {
            all.sort(RangeModel.BY_KEY);
        }
        MapEntry entry = all.get(isFirst ? 0 : all.size() - 1);
        drop(world, CanonicalText.text(entry.getKey()));
        releaseContents(world);
        world.done(Reply.newBuilder()
                .setDict(DictReply.newBuilder()
                        .setDone(true)
                        .setKey(entry.getKey())
                        .setPrevious(entry.getValue())));
    }

    private void update(WorldModel world, DictUpdate command) {
        Long ttl = command.hasTtlNanos() ? (Long) command.getTtlNanos() : null;
        for (MapEntry entry : command.getEntriesList()) {
            if (isRefused(world, entry.getKey(), entry.getValue(), ttl)) {
                return;
            }
        }
        command.getEntriesList().forEach(entry -> write(world, entry.getKey(), entry.getValue(), ttl));
        releaseContents(world);
        world.acknowledged();
    }

    private static void tell(WorldModel world, @Nullable MapEntry before, boolean done) {
        DictReply.Builder reply = DictReply.newBuilder().setDone(done);
        if (before != null) {
            reply.setPrevious(before.getValue());
        }
        world.done(Reply.newBuilder().setDict(reply));
    }

    private void clear(WorldModel world) {
        boolean wasEmpty = entries.isEmpty();
        if (!wasEmpty) {
            abandon(world);
        }
        long revision = world.done(CommonReplies.acknowledged());
        contents = wasEmpty ? contents : revision;
    }

    @Override
    public List<Long> references() {
        return entries.values().stream()
                .flatMap(entry -> references(entry.getValue()).stream())
                .toList();
    }

    @Override
    public void releaseContents(WorldModel world, View after) {
        if (!entries.isEmpty()) {
            abandon(world);
        }
        DictRow row = after.get(DictTables.DICTS, DictTables.DICTS.key(id));
        contents = row == null ? contents : row.getContents();
    }

    @Override
    public void destroy(WorldModel world) {
        bindings.destroy(world);
        abandon(world);
    }

    private void abandon(WorldModel world) {
        if (!entries.isEmpty()) {
            world.sweepLater(references());
        }
        entries.clear();
        deadlines.clear();
        bindings.clear();
        arm(world, null);
    }

    @Override
    public void check(View view, WorldModel world) {
        DictRow row = view.require(DictTables.DICTS, DictTables.DICTS.key(id));
        unless(row.getSize() == entries.size(), Invariant.SEMANTICS, "dict %s has size %s", id, row.getSize());
        List<MapEntry> stored = new ArrayList<>();
        for (View.Row<DictOrderRow> place :
                view.scan(DictTables.DICT_ORDER, DictTables.DICT_ORDER.key(row.getContents()), Integer.MAX_VALUE)) {
            Value key = place.row().getKey();
            byte[] bytes = isSorted()
                    ? key.getTextBytes().toByteArray()
                    : io.holdfast.statemachine.values.ValueRules.keyBytes(key);
            stored.add(MapEntry.newBuilder()
                    .setKey(key)
                    .setValue(
                            view.require(DictTables.DICT_ENTRIES, DictTables.DICT_ENTRIES.key(row.getContents(), bytes))
                                    .getValue())
                    .build());
        }
        unless(
                stored.equals(List.copyOf(entries.values())),
                Invariant.SEMANTICS,
                "dict %s holds %s, not %s",
                id,
                stored,
                entries);
        int rows = view.scan(DictTables.DICT_ENTRIES, DictTables.DICT_ENTRIES.key(row.getContents()), Integer.MAX_VALUE)
                .size();
        unless(
                rows == entries.size(),
                Invariant.CONSISTENT_ROWS,
                "dict %s has %s entries in %s rows",
                id,
                entries,
                rows);
        checkDeadlines(view, row);
        bindings.check(view, row);
        if (isSorted()) {
            RangeModel.check(view, row);
        }
    }

    private void checkDeadlines(View view, DictRow row) {
        Map<String, Long> stored = new TreeMap<>();
        view.scan(DictTables.DICT_EXPIRIES, DictTables.DICT_EXPIRIES.key(row.getContents()), Integer.MAX_VALUE)
                .forEach(expiry -> stored.put(
                        CanonicalText.text(expiry.row().getKey()), expiry.key().number(1)));
        unless(
                stored.equals(deadlines),
                Invariant.SEMANTICS,
                "entries of dict %s expire at %s, not at %s",
                id,
                stored,
                deadlines);
        unless(
                row.getAlarm() == (alarm == null ? 0 : alarm),
                Invariant.TIMERS,
                "the timer of dict %s is armed for %s, expected %s",
                id,
                row.getAlarm(),
                alarm);
    }

    @Override
    public void checkGone(View view) {
        boolean gone = view.get(DictTables.DICTS, DictTables.DICTS.key(id)) == null
                && view.scan(DictTables.DICT_ORDER, DictTables.DICT_ORDER.key(contents), 1)
                        .isEmpty()
                && view.scan(DictTables.DICT_ENTRIES, DictTables.DICT_ENTRIES.key(contents), 1)
                        .isEmpty()
                && view.scan(DictTables.DICT_EXPIRIES, DictTables.DICT_EXPIRIES.key(contents), 1)
                        .isEmpty();
        unless(gone, Invariant.NOTHING_LEFT, "dict %s", id);
    }

    @Override
    public Query.Builder question(SeededRandom random) {
        DictQuery.Builder query = DictQuery.newBuilder().setObject(id);
        switch (random.below(isSorted() ? 10 : 5)) {
            case 0 -> query.setGet(DictGet.newBuilder().setKey(DictGenerator.key(random, isSorted())));
            case 1 -> query.setContainsKey(DictContainsKey.newBuilder().setKey(DictGenerator.key(random, isSorted())));
            case 4, 5, 6, 7, 8, 9 -> query.setRange(RangeModel.question(random, entries.values()));
            case 2 -> query.setSize(DictSize.getDefaultInstance());
            default -> query.setPage(DictPage.newBuilder().setLimit(random.between(1, 9)));
        }
        return Query.newBuilder().setDict(query);
    }

    @Override
    public void checkAnswer(Query query, Answer answer, WorldModel world) {
        unless(isRight(query.getDict(), answer), Invariant.SEMANTICS, "dict %s: %s to %s", id, answer, query);
    }

    private boolean isRight(DictQuery query, Answer answer) {
        if (hasWrongType(
                        query.hasGet()
                                ? query.getGet().getKey()
                                : query.getContainsKey().getKey())
                && (query.hasGet() || query.hasContainsKey())) {
            return answer.getRefused().getCode() == RefusalCode.WRONG_TYPE;
        }
        return switch (query.getQuestionCase()) {
            case GET -> {
                MapEntry entry = entries.get(CanonicalText.text(query.getGet().getKey()));
                yield CanonicalText.isBadKey(query.getGet().getKey())
                        ? answer.getRefused().getCode() == RefusalCode.INVALID_ARGUMENT
                        : entry == null
                                ? answer.getDict().hasFound()
                                        && !answer.getDict().getFound().hasValue()
                                : answer.getDict().getFound().getValue().equals(entry.getValue())
                                        && answer.getDict().getFound().getRevision()
                                                == revisions.get(CanonicalText.text(entry.getKey()));
            }
            case CONTAINS_KEY ->
                CanonicalText.isBadKey(query.getContainsKey().getKey())
                        ? answer.getRefused().getCode() == RefusalCode.INVALID_ARGUMENT
                        : answer.getDict().getContains()
                                == entries.containsKey(CanonicalText.text(
                                        query.getContainsKey().getKey()));
            case SIZE -> answer.getDict().getSize() == entries.size();
            case PAGE ->
                answer.getDict()
                                .getEntries()
                                .getEntriesList()
                                .equals(entries.values().stream()
                                        .limit(query.getPage().getLimit())
                                        .toList())
                        && (answer.getDict().getEntries().getNext() == 0
                                || entries.size() >= query.getPage().getLimit());
            case RANGE ->
                isSorted()
                        ? !answer.hasRefused()
                                && RangeModel.isRight(
                                        entries.values(),
                                        query.getRange(),
                                        answer.getDict().getEntries())
                        : answer.getRefused().getCode() == RefusalCode.OBJECT_MISMATCH;
            case QUESTION_NOT_SET -> false;
        };
    }

    @Override
    public Observation observe(Query query, boolean ofRevision) {
        DictQuery question = query.getDict();
        Value asked = question.hasGet()
                ? question.getGet().getKey()
                : question.getContainsKey().getKey();
        if (isSorted() && !question.hasSize() && !asked.hasText()) {
            return Observation.refused(RefusalCode.WRONG_TYPE);
        }
        if (!question.hasGet()) {
            return question.hasSize()
                    ? Observation.of(entries.size())
                    : Observation.of(entries.containsKey(
                            CanonicalText.text(question.getContainsKey().getKey())));
        }
        String key = CanonicalText.text(question.getGet().getKey());
        if (!entries.containsKey(key)) {
            return Observation.of(null);
        }
        return ofRevision
                ? Observation.of(revisions.get(key))
                : Observation.of(entries.get(key).getValue());
    }
}
