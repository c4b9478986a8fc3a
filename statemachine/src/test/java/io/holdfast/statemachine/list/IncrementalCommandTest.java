// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.list;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.Limits;
import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.SessionId;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.DropHandle;
import io.holdfast.protocol.v1.EventCommand;
import io.holdfast.protocol.v1.EventSet;
import io.holdfast.protocol.v1.Guard;
import io.holdfast.protocol.v1.ListCommand;
import io.holdfast.protocol.v1.ListPage;
import io.holdfast.protocol.v1.ListQuery;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.Script;
import io.holdfast.statemachine.TestValues;
import io.holdfast.statemachine.core.ApplyResult.Completion;
import io.holdfast.statemachine.rows.ListRow;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.store.Tables;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests of commands that take several entries. Other commands never see a part of their changes. */
class IncrementalCommandTest {
    private static final int SIZE = 12_000;
    /** Work of an entry: a small part of such a command. */
    private static final int WORK = 600;

    private final Script script = new Script();
    private final SessionId a = script.session("a");
    private final SessionId b = script.session("b");
    private final PythonList model = new PythonList();
    private ObjectId list;

    @BeforeEach
    void fill() {
        script.play("""
                a open L list  | a created
                b open K lock  | b created
                b open E event | b created
                """);
        list = script.object("L");
        SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < SIZE / Limits.LIST_PIECE; i++) {
            extend(random.ints(Limits.LIST_PIECE, -SIZE / 4, SIZE / 4)
                    .mapToObj(TestValues::integer)
                    .toList());
        }
        script.work(WORK);
    }

    private void extend(List<Value> values) {
        ListCommand.Builder command = ListDsl.extend(values);
        assertThat(script.call(a, ListDsl.of(list, command)).hasDone()).isTrue();
        model.apply(command.build());
    }

    /** Commands that read or change all elements, or most of them. */
    enum Large {
        SORT(ListDsl.sort(false)),
        SORT_DESCENDING(ListDsl.sort(true)),
        REVERSE(ListDsl.reverse()),
        ARRANGE(ListDsl.arrange(shuffled())),
        KEEP(ListDsl.keep(everyThird())),
        KEEP_NONE(ListDsl.keep(Collections.nCopies(SIZE, 0))),
        REPEAT(ListDsl.repeat(3)),
        DELETE(ListDsl.delete(ListDsl.slice("5:-700"))),
        DELETE_EXTENDED(ListDsl.delete(ListDsl.slice("-1:0:-2"))),
        PUT_FEWER(ListDsl.put(ListDsl.slice("900:-900"), numbers(7))),
        PUT_MORE(ListDsl.put(ListDsl.slice("1500:11600"), numbers(10_000))),
        PUT_EXTENDED(ListDsl.put(ListDsl.slice("11990:0:-3"), numbers(3_997))),
        REMOVE_THE_LAST(ListDsl.remove(TestValues.integer(SIZE))),
        REMOVE_THE_FIRST_OF_A_LEAF(ListDsl.remove(TestValues.integer(SIZE))),
        REMOVE_NOTHING(ListDsl.remove(TestValues.integer(SIZE)));

        private final ListCommand command;

        Large(ListCommand.Builder command) {
            this.command = command.build();
        }

        private static List<Integer> shuffled() {
            List<Integer> order =
                    new ArrayList<>(IntStream.range(0, SIZE).boxed().toList());
            Collections.shuffle(order, new Random(3));
            return order;
        }

        private static List<Integer> everyThird() {
            return IntStream.range(0, SIZE).map(i -> i % 3 == 0 ? 1 : 0).boxed().toList();
        }

        private static List<Value> numbers(int count) {
            return IntStream.range(0, count)
                    .mapToObj(i -> TestValues.integer(-i))
                    .toList();
        }
    }

    @ParameterizedTest
    @EnumSource
    @Tag("slow")
    void commandThatTouchesMuch_takesSeveralEntries_andIsSeenWhenItIsDone(Large large) {
        if (large == Large.REMOVE_THE_LAST) {
            set(SIZE - 1, TestValues.integer(SIZE));
        }
        if (large == Large.REMOVE_THE_FIRST_OF_A_LEAF) {
            set(100 * ListTree.MAX, TestValues.integer(SIZE));
        }
        List<Value> before = List.copyOf(model.all);
        PythonList.Done right = (PythonList.Done) model.apply(large.command);
        long sequence = send(a, large.command.toBuilder());
        int entries = 0;
        for (; isWaiting(a, sequence); entries++) {
            assertThat(entries).isLessThan(1_000);
            assertThat(stored()).isEqualTo(before);
            script.restart();
            long others = script.send(b, eventSet());
            assertThat(script.outcome(b, others).getDone().hasAcknowledged()).isTrue();
        }
        assertThat(entries).isGreaterThan(2);
        assertThat(script.outcome(a, sequence).getDone().getList().getDone()).isEqualTo(right.done());
        assertThat(script.outcome(a, sequence).getDone().getList().getSize()).isEqualTo(model.all.size());
        assertThat(script.outcome(a, sequence).getDone().getList().getVersion()).isEqualTo(row().getVersion());
        script.finish();
        checkWhole();
    }

    private Command.Builder eventSet() {
        return Command.newBuilder()
                .setEvent(EventCommand.newBuilder()
                        .setObject(script.object("E").value())
                        .setSet(EventSet.getDefaultInstance()));
    }

    private boolean isWaiting(SessionId session, long sequence) {
        return script.view().get(Tables.PARKED, Tables.PARKED.key(session.value(), sequence)) != null;
    }

    private void set(int place, Value value) {
        script.call(a, ListDsl.of(list, ListDsl.set(place, List.of(value))));
        model.all.set(place, value);
    }

    /** Sends a command that takes several entries. */
    private long send(SessionId session, ListCommand.Builder command) {
        return send(session, ListDsl.of(list, command));
    }

    private long send(SessionId session, Command.Builder command) {
        long sequence = script.send(session, command);
        assertThat(script.reported()).isEqualTo("-");
        return sequence;
    }

    private ListRow row() {
        return script.view().require(ListTables.LISTS, ListTables.LISTS.key(list.value()));
    }

    private List<Value> stored() {
        List<Value> all = new ArrayList<>();
        int before = -1;
        while (all.size() > before) {
            before = all.size();
            ListPage.Builder page = ListPage.newBuilder().setSkip(before).setLimit(Limits.PAGE_ROWS);
            Query.Builder query = Query.newBuilder()
                    .setList(ListQuery.newBuilder().setObject(list.value()).setPage(page));
            all.addAll(script.ask(query).getList().getElements().getElementsList());
        }
        return all;
    }

    /** Checks that the list equals the model, and that no other rows are left. */
    private void checkWhole() {
        assertThat(stored()).isEqualTo(model.all);
        assertThat(row().getSize()).isEqualTo(model.all.size());
        assertThat(row().getBytes())
                .isEqualTo(
                        model.all.stream().mapToLong(Value::getSerializedSize).sum());
        assertThat(row().hasWork()).isFalse();
        checkNodes(row().getContents());
        assertThat(rows(Tables.WAITERS) + rows(Tables.PARKED)).isZero();
    }

    /** Checks that only these contents have rows, and that no work is left. */
    private void checkNodes(long contents) {
        assertThat(script.view().scan(ListTables.LIST_NODES, ListTables.LIST_NODES.key(), Integer.MAX_VALUE))
                .allMatch(node -> node.key().number(0) == contents);
        assertThat(rows(Tables.SWEEPS) + rows(Tables.SERVED)).isZero();
    }

    private int rows(Table<?> table) {
        return script.view().scan(table, table.key(), Integer.MAX_VALUE).size();
    }

    @Test
    void commandsBehindIt_areDoneInTheirOrder_whoeverSendsThem() {
        List<Value> more = List.of(TestValues.integer(7), TestValues.text("x"));
        long version = row().getVersion();
        long sorted = send(a, ListDsl.sort(false).setIfVersion(version));
        long popped = send(b, ListDsl.pop(null, List.of()));
        long appended = send(a, ListDsl.extend(more));
        long late = send(b, ListDsl.clear().setIfVersion(version));
        long refused = send(b, ListDsl.pop(1_000_000L, List.of()));
        long mixed = send(a, ListDsl.sort(false));
        long reversed = send(b, ListDsl.reverse());
        List<Completion> reported = finish();
        model.apply(ListDsl.sort(false).build());
        PythonList.Done pop =
                (PythonList.Done) model.apply(ListDsl.pop(null, List.of()).build());
        model.apply(ListDsl.extend(more).build());
        model.apply(ListDsl.reverse().build());
        checkWhole();
        assertThat(reported.stream().map(Completion::sequence))
                .containsExactly(sorted, popped, appended, late, refused, mixed, reversed);
        assertThat(reported.get(1).outcome().getDone().getList().getValue()).isEqualTo(pop.value());
        assertThat(reported.get(3).outcome().getDone().getList().getDone()).isFalse();
        assertThat(reported.get(4).outcome().getRefused().getCode()).isEqualTo(RefusalCode.OUT_OF_BOUNDS);
        assertThat(reported.get(5).outcome().getRefused().getCode()).isEqualTo(RefusalCode.WRONG_TYPE);
        assertThat(reported.stream()
                        .filter(completion -> completion.outcome().hasDone())
                        .map(completion -> completion.outcome().getDone().getRevision()))
                .isSortedAccordingTo(Comparator.naturalOrder())
                .doesNotHaveDuplicates();
    }

    /** Applies entries until no work is left, and returns their outcomes. */
    private List<Completion> finish() {
        return script.finish().stream()
                .flatMap(applied -> applied.completions().stream())
                .toList();
    }

    /** Applies some entries, but not all that the command needs. */
    private void someEntries() {
        script.tick(0);
        script.tick(0);
        assertThat(row().getWork().getTarget()).isPositive();
        assertThat(row().getWork().getSize()).isPositive();
    }

    @Test
    void commandBehindIt_thatIsMalformed_isRefusedAtOnce() {
        send(a, ListDsl.sort(false));
        script.play("b list.extend L ? | b INVALID_ARGUMENT");
        script.play("b list.extend L @99999 | b NO_SUCH_OBJECT");
    }

    @Test
    void sort_keepsEqualElementsInOrder_alsoFromTheGreatest() {
        // NaNs are equal to each other, whatever their bits are.
        List<Value> nans = IntStream.range(0, 9_000)
                .mapToObj(i -> Value.newBuilder()
                        .setReal(Double.longBitsToDouble(0x7ff8000000000000L + i))
                        .build())
                .toList();
        script.work(0);
        script.play("a open R list | a created");
        list = script.object("R");
        script.call(a, ListDsl.of(list, ListDsl.extend(nans)));
        script.work(WORK);
        for (boolean descending : new boolean[] {true, false}) {
            send(a, ListDsl.sort(descending));
            finish();
            assertThat(stored().stream().map(value -> Double.doubleToRawLongBits(value.getReal())))
                    .isEqualTo(nans.stream()
                            .map(value -> Double.doubleToRawLongBits(value.getReal()))
                            .toList());
        }
    }

    @Test
    void mixedTypes_areFoundWhereverTheyStand_andNothingIsMoved() {
        for (int place : new int[] {0, SIZE / 2, SIZE - 1}) {
            Value before = model.all.get(place);
            set(place, TestValues.text("t"));
            long sequence = send(a, ListDsl.sort(false));
            assertThat(finish())
                    .singleElement()
                    .matches(reported -> reported.sequence() == sequence
                            && reported.outcome().getRefused().getCode() == RefusalCode.WRONG_TYPE);
            checkWhole();
            set(place, before);
        }
    }

    @Test
    void runsOfDifferentTypes_areAMixture() {
        script.work(0);
        script.play("a open R list | a created");
        list = script.object("R");
        List<Value> half = Collections.nCopies(2 * Limits.LIST_PIECE, TestValues.integer(1));
        List<Value> otherHalf = Collections.nCopies(2 * Limits.LIST_PIECE, TestValues.text("1"));
        script.call(a, ListDsl.of(list, ListDsl.extend(half)));
        script.call(a, ListDsl.of(list, ListDsl.extend(otherHalf)));
        send(a, ListDsl.sort(false));
        assertThat(finish())
                .singleElement()
                .matches(reported -> reported.outcome().getRefused().getCode() == RefusalCode.WRONG_TYPE);
    }

    @Test
    void cancelled_inTheMiddle_leavesTheListAsItWas_andTheNextIsDone() {
        long sorted = send(a, ListDsl.sort(false));
        long cancelledBehind = send(a, ListDsl.clear());
        long reversed = send(b, ListDsl.reverse());
        someEntries();
        script.send(a, Script.cancelling(cancelledBehind));
        assertThat(script.outcome(a, cancelledBehind).getRefused().getCode()).isEqualTo(RefusalCode.CANCELLED);
        script.send(a, Script.cancelling(sorted));
        assertThat(script.outcome(a, sorted).getRefused().getCode()).isEqualTo(RefusalCode.CANCELLED);
        assertThat(finish()).anyMatch(reported -> reported.sequence() == reversed);
        model.apply(ListDsl.reverse().build());
        checkWhole();
    }

    @Test
    void sessionThatEnds_inTheMiddle_takesItsCommandsWithIt() {
        send(b, ListDsl.sort(false));
        long reversed = send(a, ListDsl.reverse());
        send(b, ListDsl.clear());
        someEntries();
        script.close(b);
        assertThat(finish()).singleElement().matches(reported -> reported.sequence() == reversed);
        model.apply(ListDsl.reverse().build());
        checkWhole();
    }

    @Test
    void listThatIsDeleted_inTheMiddle_leavesNothing_andThoseThatWaitAreTold() {
        long sorted = send(a, ListDsl.sort(false));
        long appended = send(b, ListDsl.extend(List.of(TestValues.integer(1))));
        someEntries();
        script.send(b, Script.deleting("L"));
        assertThat(finish().stream()
                        .filter(reported -> reported.outcome().getRefused().getCode() == RefusalCode.OBJECT_DELETED)
                        .map(Completion::sequence))
                .containsExactly(sorted, appended);
        assertThat(rows(ListTables.LIST_NODES) + rows(Tables.WAITERS) + rows(ListTables.LISTS))
                .isZero();
        checkNodes(0);
    }

    @Test
    void guard_isLookedAtWhenTheCommandTakesEffect() {
        script.play("b lock.acquire K | b granted #1");
        Guard guard = Guard.newBuilder()
                .setLock(script.object("K").value())
                .setToken(script.token("#1"))
                .build();
        long guarded = send(b, ListDsl.of(list, ListDsl.sort(false)).addGuards(guard));
        someEntries();
        script.play("b lock.release K #1 | b ok");
        assertThat(finish())
                .anyMatch(reported -> reported.sequence() == guarded
                        && reported.outcome().getRefused().getCode() == RefusalCode.STALE_TOKEN);
        checkWhole();
    }

    @Test
    void commandThatIsNotDone_countsAsAWaitOfItsSession() {
        send(a, ListDsl.sort(false));
        send(a, ListDsl.pop(null, List.of()));
        assertThat(waiting(a)).isEqualTo(2);
        finish();
        assertThat(waiting(a)).isZero();
    }

    private int waiting(SessionId session) {
        return script.view()
                .require(Tables.SESSIONS, Tables.SESSIONS.key(session.value()))
                .getWaiting();
    }

    @Test
    void sortOfManyShortRuns_mergesThemInSeveralPasses() {
        script.work(40);
        long sorted = send(a, ListDsl.sort(true));
        for (int i = 0; i < 50; i++) {
            script.tick(0);
        }
        assertThat(row().getWork().getTargetEndsCount()).isGreaterThan(40);
        script.work(WORK);
        assertThat(finish()).singleElement().matches(reported -> reported.sequence() == sorted);
        model.apply(ListDsl.sort(true).build());
        checkWhole();
    }

    @Test
    void fault_inAPiece_endsThatCommandAlone() {
        long reversed = send(a, ListDsl.reverse());
        long cleared = send(b, ListDsl.clear());
        someEntries();
        // The first leaf of the list, which is read last, is missing.
        long leaf = script.view()
                .require(ListTables.LIST_NODES, ListTables.LIST_NODES.key(row().getContents(), 0))
                .getChildren(0)
                .getNode();
        script.change(context ->
                context.rows().delete(ListTables.LIST_NODES, ListTables.LIST_NODES.key(row().getContents(), leaf)));
        List<Completion> reported = new ArrayList<>();
        for (int entries = 0; reported.size() < 2; entries++) {
            assertThat(entries).isLessThan(1_000);
            reported.addAll(script.tick(0).completions());
        }
        assertThat(reported.get(0).sequence()).isEqualTo(reversed);
        assertThat(reported.get(0).outcome().getRefused().getCode()).isEqualTo(RefusalCode.INTERNAL);
        assertThat(reported.get(1).sequence()).isEqualTo(cleared);
        assertThat(reported.get(1).outcome().hasDone()).isTrue();
        assertThat(row().getSize()).isZero();
        assertThat(row().hasWork()).isFalse();
    }

    // References.

    private ObjectId create(String name) {
        script.play("a create " + name + " lock | a created");
        return script.object(name);
    }

    private long references(ObjectId object) {
        return script.view()
                .require(Tables.OBJECTS, Tables.OBJECTS.key(object.value()))
                .getReferences();
    }

    private boolean isAlive(ObjectId object) {
        return script.view().get(Tables.OBJECTS, Tables.OBJECTS.key(object.value())) != null;
    }

    @Test
    void references_countAsOftenAsTheListHasThem_whateverTheCommand() {
        ObjectId twice = create("X");
        ObjectId once = create("Y");
        set(100, TestValues.reference(twice));
        set(9_000, TestValues.reference(twice));
        set(11_999, TestValues.reference(once));
        script.play("a drop X | a true");
        script.play("a drop Y | a true");
        for (ListCommand.Builder command :
                List.of(ListDsl.reverse(), ListDsl.repeat(2), ListDsl.delete(ListDsl.slice("0:12000")))) {
            send(a, command);
            model.apply(command.build());
            finish();
            checkWhole();
            assertThat(references(twice)).isEqualTo(count(twice)).isPositive();
            assertThat(references(once)).isEqualTo(count(once)).isPositive();
        }
        send(a, ListDsl.sort(false));
        finish();
        assertThat(references(twice)).isEqualTo(2);
        send(a, ListDsl.keep(Collections.nCopies(SIZE, 0)));
        finish();
        assertThat(isAlive(twice) || isAlive(once)).isFalse();
    }

    private long count(ObjectId object) {
        return model.all.stream().filter(TestValues.reference(object)::equals).count();
    }

    @Test
    void valuesOfACommandThatWaits_areHeld_untilItIsDoneOrEnds() {
        ObjectId stays = create("X");
        ObjectId goes = create("Y");
        send(a, ListDsl.sort(false));
        send(a, ListDsl.extend(List.of(TestValues.reference(stays))));
        long cancelled = send(a, ListDsl.put(ListDsl.slice("0:9000"), List.of(TestValues.reference(goes))));
        script.play("a drop X | a true");
        script.play("a drop Y | a true");
        assertThat(references(goes)).isEqualTo(1);
        script.send(a, Script.cancelling(cancelled));
        assertThat(isAlive(goes)).isFalse();
        finish();
        assertThat(references(stays)).isEqualTo(1);
        assertThat(stored()).hasSize(SIZE + 1).endsWith(TestValues.reference(stays));
    }

    @Test
    void listThatIsDeleted_letsGoOfWhatItsCommandsHold() {
        ObjectId object = create("X");
        send(a, ListDsl.put(ListDsl.slice("0:11000"), Collections.nCopies(50, TestValues.reference(object))));
        send(a, ListDsl.insert(0, List.of(TestValues.reference(object)), true));
        script.play("a drop X | a true");
        script.send(b, Script.deleting("L"));
        finish();
        assertThat(isAlive(object)).isFalse();
    }

    @Test
    void sessionThatEnds_whileItsSliceIsPut_letsGoOfWhatWasCopied() {
        ObjectId object = create("X");
        send(a, ListDsl.put(ListDsl.slice("0:11000"), Collections.nCopies(50, TestValues.reference(object))));
        script.work(100);
        for (int entries = 0; references(object) == 51; entries++) {
            assertThat(entries).isLessThan(100);
            script.tick(0);
        }
        assertThat(row().hasWork()).isTrue();
        script.close(a);
        finish();
        assertThat(isAlive(object)).isFalse();
        checkWhole();
    }

    @Test
    void collectionOfGarbage_inTheMiddle_takesNothingThatIsReached() {
        ObjectId inList = create("X");
        script.play("""
                a create Y list           | a created
                a list.extend Y 1 2 3     | a done
                """);
        ObjectId inCommand = script.object("Y");
        set(SIZE - 1, TestValues.reference(inList));
        // After these entries the garbage collector has marked all reachable objects, before the slice is replaced.
        for (int i = 0; i < 9; i++) {
            send(a, ListDsl.reverse());
        }
        long put = send(a, ListDsl.put(ListDsl.slice("1:11000"), List.of(TestValues.reference(inCommand))));
        script.send(a, dropping(inList));
        script.send(a, dropping(inCommand));
        script.collect(1_000);
        List<Completion> reported = finish();
        assertThat(reported)
                .anyMatch(completion ->
                        completion.sequence() == put && completion.outcome().hasDone());
        assertThat(references(inList)).isEqualTo(1);
        assertThat(references(inCommand)).isEqualTo(1);
        list = inCommand;
        assertThat(stored()).hasSize(3);
    }

    private static Command.Builder dropping(ObjectId object) {
        return Command.newBuilder().setDrop(DropHandle.newBuilder().setObject(object.value()));
    }

    @Test
    void listThatNothingReaches_isCollectedWithWhatWaitsForIt() {
        script.work(0);
        script.play("a create M list | a created");
        ObjectId circle = script.object("M");
        for (int i = 0; i < 5; i++) {
            script.call(a, ListDsl.of(circle, ListDsl.extend(model.all.subList(0, Limits.LIST_PIECE))));
        }
        script.call(a, ListDsl.of(circle, ListDsl.extend(List.of(TestValues.reference(circle)))));
        script.work(60);
        long reversed = send(a, ListDsl.of(circle, ListDsl.reverse()));
        long appended = send(a, ListDsl.of(circle, ListDsl.extend(List.of(TestValues.reference(circle)))));
        script.play("a drop M | a true");
        script.collect(1_000);
        List<Completion> reported = finish();
        assertThat(reported.stream()
                        .filter(completion -> completion.outcome().getRefused().getCode() == RefusalCode.OBJECT_DELETED)
                        .map(Completion::sequence))
                .containsExactly(reversed, appended);
        assertThat(isAlive(circle)).isFalse();
        checkWhole();
    }
}
