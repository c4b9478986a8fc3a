// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.list;

import static io.holdfast.statemachine.world.Violation.unless;

import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.ListCommand;
import io.holdfast.protocol.v1.ListCommand.OperationCase;
import io.holdfast.protocol.v1.ListCount;
import io.holdfast.protocol.v1.ListExtent;
import io.holdfast.protocol.v1.ListFind;
import io.holdfast.protocol.v1.ListGet;
import io.holdfast.protocol.v1.ListPage;
import io.holdfast.protocol.v1.ListQuery;
import io.holdfast.protocol.v1.ListReply;
import io.holdfast.protocol.v1.ListSize;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.rows.ListChild;
import io.holdfast.statemachine.rows.ListNodeRow;
import io.holdfast.statemachine.rows.ListRow;
import io.holdfast.statemachine.store.View;
import io.holdfast.statemachine.world.Invariant;
import io.holdfast.statemachine.world.ModelWait;
import io.holdfast.statemachine.world.ObjectModel;
import io.holdfast.statemachine.world.Observation;
import io.holdfast.statemachine.world.SeededRandom;
import io.holdfast.statemachine.world.WaitQueueRows;
import io.holdfast.statemachine.world.WorldModel;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Model of a list: an ArrayList with Python's indexes and slices ({@link PythonList}). */
final class ListModel extends ObjectModel {
    final PythonList elements = new PythonList();
    private static final long UNKNOWN = -1;
    /** Commands that may take several entries. */
    private static final Set<OperationCase> LONG = EnumSet.of(
            OperationCase.REMOVE,
            OperationCase.SET_SLICE,
            OperationCase.DELETE_SLICE,
            OperationCase.REPEAT,
            OperationCase.REVERSE,
            OperationCase.SORT,
            OperationCase.ARRANGE,
            OperationCase.KEEP);

    /** Parked commands, by the order in which they parked. */
    private final TreeMap<Long, ListCommand> wanted = new TreeMap<>();

    private long contents;
    private long version;
    /** True if a command is in progress. The next fields are its order and its copied elements. */
    private boolean begun;

    private long inWork;
    private List<Value> copied = List.of();
    /** True if a garbage collection has found the list unreachable while commands waited. */
    private boolean condemned;

    ListModel(long id, Parameters parameters) {
        super(id, Kind.KIND_LIST, parameters);
        contents = id;
        version = id;
    }

    static List<Long> references(List<Value> values) {
        return values.stream()
                .flatMap(value -> value.hasReference()
                        ? List.of(value.getReference().getObject()).stream()
                        : references(value.getList().getElementsList()).stream())
                .toList();
    }

    @Override
    public Object watched() {
        return List.copyOf(elements.all);
    }

    @Override
    public void apply(WorldModel world, Command command) {
        ListCommand operation = command.getList();
        if (world.isParked() || !queue.isEmpty()) {
            park(world, operation);
            return;
        }
        if (isLate(operation)) {
            tell(world, new PythonList.Done(false, null, false), elements.all.size());
            return;
        }
        List<Value> before = List.copyOf(elements.all);
        PythonList.Result result = isRefused(operation, world) ? null : elements.apply(operation);
        if (result == null) {
            return; // already reported
        }
        if (result instanceof PythonList.Refused refused) {
            world.refused(refused.code());
            return;
        }
        PythonList.Done done = (PythonList.Done) result;
        int size = elements.all.size(); // the released references may delete the list itself
        boolean isCleared = done.changed() && elements.all.isEmpty() && PythonList.empties(operation);
        if (isCleared) {
            world.sweepLater(references(before));
        } else if (done.changed()) {
            settle(world, operation, before);
        }
        tell(world, done, size);
        contents = isCleared ? version : contents;
    }

    private boolean isLate(ListCommand operation) {
        return operation.hasIfVersion() && operation.getIfVersion() != version;
    }

    // Commands that take several entries, and the commands behind them.

    /** Parks a command that waits behind others, or takes several entries. */
    private void park(WorldModel world, ListCommand operation) {
        if (isRefused(operation, world)) {
            return;
        }
        PythonList.Result result = copy().apply(operation);
        boolean isLong = !isLate(operation)
                && LONG.contains(operation.getOperationCase())
                && (result instanceof PythonList.Refused refused
                        ? refused.code() == RefusalCode.WRONG_TYPE
                        : ((PythonList.Done) result).changed() || operation.hasRemove());
        unless(!queue.isEmpty() || isLong, Invariant.NO_LOST_WAKE_UP, "list %s: %s waits for nothing", id, operation);
        wanted.put(world.park(this, 0, null).order(), operation);
        references(PythonList.values(operation)).forEach(world::retain);
    }

    private PythonList copy() {
        PythonList copy = new PythonList();
        copy.all.addAll(elements.all);
        return copy;
    }

    @Override
    public long elements() {
        return elements.all.size();
    }

    @Override
    public boolean isUnserved(WorldModel world) {
        return !queue.isEmpty();
    }

    @Override
    public void serve(WorldModel world) {
        while (!queue.isEmpty()) {
            ModelWait next = queue.get(0);
            ListCommand operation = wanted.get(next.order());
            PythonList after = copy();
            PythonList.Result result =
                    isLate(operation) ? new PythonList.Done(false, null, false) : after.apply(operation);
            RefusalCode refusal = refusal(world, next, result);
            if (!world.isServed(next, outcome -> outcome.hasRefused() == (refusal != null))) {
                note(world, next, after);
                return;
            }
            boolean wasBegun = begun;
            if (refusal != null || world.isSessionEnding(next.session())) {
                abandon(world);
                world.unpark(next);
                if (!world.isSessionEnding(next.session())) {
                    world.refused(next, refusal);
                }
            } else {
                world.unpark(next);
                change(world, next, (PythonList.Done) result, after, wasBegun);
            }
            references(PythonList.values(wanted.remove(next.order()))).forEach(world::release);
        }
    }

    private @Nullable RefusalCode refusal(WorldModel world, ModelWait next, PythonList.Result result) {
        if (condemned) {
            return RefusalCode.OBJECT_DELETED;
        }
        if (world.isStale(next)) {
            return RefusalCode.STALE_TOKEN;
        }
        return result instanceof PythonList.Refused refused ? refused.code() : null;
    }

    /** Stores the progress of the first command. */
    private void note(WorldModel world, ModelWait next, PythonList after) {
        Long size = world.copied(id);
        begun = size != null;
        int now = size == null || wanted.get(next.order()).hasSort() ? 0 : (int) (long) size;
        unless(
                now <= after.all.size(),
                Invariant.SEMANTICS,
                "a command to list %s has copied %s elements of %s",
                id,
                now,
                after.all.size());
        references(after.all.subList(copied.size(), now)).forEach(world::retain);
        copied = List.copyOf(after.all.subList(0, now));
        inWork = next.order();
    }

    /** Leaves the copy of the command in progress to a sweep. */
    private void abandon(WorldModel world) {
        world.sweepLater(references(copied));
        copied = List.of();
        begun = false;
    }

    /** Applies a command: at once, or because its copy is complete and replaces the list. */
    private void change(WorldModel world, ModelWait wait, PythonList.Done done, PythonList after, boolean wasBegun) {
        List<Value> before = List.copyOf(elements.all);
        references(after.all.subList(Math.min(copied.size(), after.all.size()), after.all.size()))
                .forEach(world::retain);
        copied = List.of();
        begun = false;
        elements.all.clear();
        elements.all.addAll(after.all);
        contents = UNKNOWN;
        tell(world, wait, done, after.all.size());
        boolean isCleared = after.all.isEmpty() && PythonList.empties(wanted.get(wait.order()));
        boolean isAtOnce = world.hasWorkForAll() && !wasBegun && !isCleared;
        if (isAtOnce) {
            references(before).forEach(world::release);
        } else {
            world.releaseOrSweep(references(before));
        }
    }

    @Override
    public void waitEnded(WorldModel world, ModelWait wait) {
        if (begun && wait.order() == inWork) {
            abandon(world);
        }
        waitRemoved(world, wait);
    }

    @Override
    public void waitRemoved(WorldModel world, ModelWait wait) {
        references(PythonList.values(wanted.remove(wait.order()))).forEach(world::release);
    }

    private static boolean isRefused(ListCommand operation, WorldModel world) {
        List<Value> values = PythonList.values(operation);
        boolean isMalformed = values.stream().anyMatch(PythonList::isMalformed)
                || (operation.hasRemove()
                        && PythonList.isMalformed(operation.getRemove().getValue()));
        if (isMalformed) {
            world.refused(RefusalCode.INVALID_ARGUMENT);
            return true;
        }
        for (long reference : references(values)) {
            if (!world.canBeReferredTo(reference)) {
                world.refusedAsMissing(reference);
                return true;
            }
        }
        return false;
    }

    /** Reports the outcome. The version is the revision of the last command that changed the list. */
    private void tell(WorldModel world, PythonList.Done done, int size) {
        world.done(was -> reply(done, size, was));
    }

    private void tell(WorldModel world, ModelWait wait, PythonList.Done done, int size) {
        world.done(wait, was -> reply(done, size, was));
    }

    private Reply.Builder reply(PythonList.Done done, int size, Reply was) {
        version = done.changed() ? was.getRevision() : version;
        ListReply.Builder reply =
                ListReply.newBuilder().setDone(done.done()).setSize(size).setVersion(version);
        if (done.value() != null) {
            reply.setValue(done.value());
        }
        return Reply.newBuilder().setList(reply);
    }

    /** Adds the references of the written values, and then releases those of the previous ones. */
    private void settle(WorldModel world, ListCommand operation, List<Value> before) {
        List<Long> added = operation.hasRepeat()
                ? references(elements.all.subList(before.size(), elements.all.size()))
                : references(PythonList.values(operation));
        added.forEach(world::retain);
        List<Long> gone = new ArrayList<>(references(before));
        gone.addAll(added);
        references(elements.all).forEach(gone::remove);
        gone.forEach(world::release);
    }

    @Override
    public List<Long> references() {
        List<Long> all = new ArrayList<>(references(elements.all));
        wanted.values().forEach(operation -> all.addAll(references(PythonList.values(operation))));
        return all;
    }

    @Override
    public void releaseContents(WorldModel world, View after) {
        abandon(world);
        if (!elements.all.isEmpty()) {
            world.sweepLater(references(elements.all));
            elements.all.clear();
            ListRow row = after.get(ListTables.LISTS, ListTables.LISTS.key(id));
            contents = row == null ? contents : row.getContents();
            version = contents;
        }
        condemned = !queue.isEmpty();
        serve(world);
    }

    @Override
    public void destroy(WorldModel world) {
        abandon(world);
        world.sweepLater(references(elements.all));
        elements.all.clear();
    }

    @Override
    public void check(View view, WorldModel world) {
        ListRow row = view.require(ListTables.LISTS, ListTables.LISTS.key(id));
        contents = contents == UNKNOWN ? row.getContents() : contents;
        WaitQueueRows.check(view, this, row.getWaiters(), world);
        unless(
                !row.hasWork() || !queue.isEmpty(),
                Invariant.CONSISTENT_ROWS,
                "list %s has work, and no command: %s",
                id,
                row.getWork());
        unless(
                row.getSize() == elements.all.size() && row.getVersion() == version && row.getContents() == contents,
                Invariant.SEMANTICS,
                "list %s of %s elements and version %s: %s",
                id,
                elements.all.size(),
                version,
                row);
        List<Value> stored = new ArrayList<>();
        int reached = row.getSize() == 0 ? 0 : walk(view, 0, stored);
        unless(stored.equals(elements.all), Invariant.SEMANTICS, "list %s is %s, not %s", id, stored, elements.all);
        int rows = view.scan(ListTables.LIST_NODES, ListTables.LIST_NODES.key(contents), Integer.MAX_VALUE)
                .size();
        unless(rows == reached, Invariant.CONSISTENT_ROWS, "list %s has %s nodes in %s rows", id, reached, rows);
        long bytes = stored.stream().mapToLong(Value::getSerializedSize).sum();
        unless(row.getBytes() == bytes, Invariant.CONSISTENT_ROWS, "list %s has %s bytes: %s", id, bytes, row);
    }

    /** Adds the elements under a node to the list, and returns the number of nodes. */
    private int walk(View view, long number, List<Value> stored) {
        ListNodeRow node = view.require(ListTables.LIST_NODES, ListTables.LIST_NODES.key(contents, number));
        stored.addAll(node.getElementsList());
        int nodes = 1;
        for (ListChild child : node.getChildrenList()) {
            int before = stored.size();
            nodes += walk(view, child.getNode(), stored);
            unless(
                    stored.size() - before == child.getCount(),
                    Invariant.CONSISTENT_ROWS,
                    "list %s: %s has %s elements",
                    id,
                    child,
                    stored.size() - before);
        }
        return nodes;
    }

    @Override
    public void checkGone(View view) {
        boolean gone = view.get(ListTables.LISTS, ListTables.LISTS.key(id)) == null
                && view.scan(ListTables.LIST_NODES, ListTables.LIST_NODES.key(contents), 1)
                        .isEmpty();
        unless(gone, Invariant.NOTHING_LEFT, "list %s", id);
    }

    @Override
    public Query.Builder question(SeededRandom random) {
        ListQuery.Builder query = ListQuery.newBuilder().setObject(id);
        switch (random.below(5)) {
            case 0 -> query.setGet(ListGet.newBuilder().setIndex(ListGenerator.index(random, elements.all.size())));
            case 1 -> query.setSize(ListSize.getDefaultInstance());
            case 2 ->
                query.setFind(ListFind.newBuilder()
                        .setValue(ListGenerator.plain(random))
                        .setStart(ListGenerator.index(random, elements.all.size()))
                        .setStop(ListGenerator.index(random, elements.all.size()))
                        .setBackwards(random.oneIn(2)));
            case 3 ->
                query.setCount(ListCount.newBuilder()
                        .setValue(ListGenerator.plain(random))
                        .setStart(random.below(elements.all.size() + 2)));
            default ->
                query.setPage(ListPage.newBuilder()
                        .setSlice(ListGenerator.slice(random, elements.all.size()))
                        .setSkip(random.below(4))
                        .setLimit(random.between(1, 90)));
        }
        return Query.newBuilder().setList(query);
    }

    @Override
    public void checkAnswer(Query query, Answer answer, WorldModel world) {
        unless(isRight(query.getList(), answer), Invariant.SEMANTICS, "list %s: %s to %s", id, answer, query);
    }

    private boolean isRight(ListQuery query, Answer answer) {
        return switch (query.getQuestionCase()) {
            case GET -> {
                Integer place = elements.place(query.getGet().getIndex());
                yield place == null
                        ? answer.getRefused().getCode() == RefusalCode.OUT_OF_BOUNDS
                        : answer.getList().getValue().equals(elements.all.get(place));
            }
            case SIZE ->
                answer.getList()
                        .getExtent()
                        .equals(ListExtent.newBuilder()
                                .setSize(elements.all.size())
                                .setVersion(version)
                                .build());
            case FIND -> {
                Integer place = found(query.getFind());
                yield place == null
                        ? !answer.getList().getFound().hasIndex()
                        : answer.getList().getFound().hasIndex()
                                && answer.getList().getFound().getIndex() == place;
            }
            case COUNT ->
                answer.getList().getCounted().getCount()
                        == elements.all.stream()
                                .skip(query.getCount().getStart())
                                .filter(value ->
                                        PythonList.same(value, query.getCount().getValue()))
                                .count();
            case PAGE -> isRightPage(query.getPage(), answer);
            case QUESTION_NOT_SET -> false;
        };
    }

    private @Nullable Integer found(ListFind find) {
        List<Integer> places = elements.places(io.holdfast.protocol.v1.Slice.newBuilder()
                .setStart(find.getStart())
                .setStop(find.getStop())
                .build());
        IntStream equal = places.stream()
                .mapToInt(Integer::intValue)
                .filter(place -> PythonList.same(elements.all.get(place), find.getValue()));
        return (find.getBackwards() ? equal.max() : equal.min())
                .stream().boxed().findFirst().orElse(null);
    }

    private boolean isRightPage(ListPage page, Answer answer) {
        if (page.getSlice().hasStep() && page.getSlice().getStep() == 0) {
            return answer.getRefused().getCode() == RefusalCode.INVALID_ARGUMENT;
        }
        List<Integer> places = elements.places(page.getSlice());
        List<Value> expected = places.stream()
                .skip(page.getSkip())
                .limit(page.getLimit())
                .map(elements.all::get)
                .toList();
        return answer.getList().getElements().getElementsList().equals(expected)
                && answer.getList().getElements().getTotal() == places.size();
    }

    @Override
    public Observation observe(Query query, boolean ofRevision) {
        if (query.getList().hasSize()) {
            return Observation.of(ofRevision ? version : elements.all.size());
        }
        Integer place = elements.place(query.getList().getGet().getIndex());
        return place == null ? Observation.refused(RefusalCode.OUT_OF_BOUNDS) : Observation.of(elements.all.get(place));
    }
}
